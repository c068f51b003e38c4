using System.Globalization;
using ActorDist.Harness.Cloud;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;

namespace ActorDist.Lab.Cloud;

/// <summary>
/// The servers and fences of a cloud that works correctly, with a log of every change. <see cref="FaultEffects"/> makes it misbehave.
/// Not thread-safe.
/// </summary>
internal sealed partial class CloudLedger(CloudOptions options, TimeProvider time) : IDisposable
{
    private const string Columns =
        "number, grp, name, token, label, epoch, created, ready, outcome, deleted, launch <> '{}', " + WantsProcess
        + ", (SELECT cluster FROM owners WHERE owners.grp = servers.grp), (SELECT origin FROM owners WHERE owners.grp = servers.grp)";

    private const string Living = "deleted IS NULL AND disowned IS NULL";

    /// <summary>The token suffix of a duplicate server. Listings strip it, so both servers show the same token.</summary>
    private const string Twin = "#2";

    private readonly LedgerDatabase _database = new(options.Ledger);

    /// <summary>Begins a transaction.</summary>
    public void Begin() => Statement("BEGIN").ExecuteNonQuery();

    /// <summary>Commits the transaction to disk.</summary>
    public void Commit() => Statement("COMMIT").ExecuteNonQuery();

    /// <summary>The fencing check (Kleppmann 2016): rejects an epoch below the fence, and raises the fence to a higher one.</summary>
    public CloudReply? Refusal(string operation, string group, long epoch, string server, string token)
    {
        var fence = Statement("SELECT epoch FROM fences WHERE grp = $a", group).ExecuteScalar() as long? ?? 0;
        if (epoch < fence)
        {
            Record(Now(), "refused", server, group, token, epoch, $"{operation}: the fence stands at {fence}");
            return CloudReply.Error(
                StatusCodes.Status409Conflict,
                "StaleEpochError",
                $"Epoch {epoch} of group {group} is stale: the current epoch is {fence}. Nothing was done.");
        }

        if (epoch > fence)
        {
            SetFence(group, epoch, "");
        }

        return null;
    }

    /// <summary>Raises a group's fence, so that calls with a lower epoch are rejected.</summary>
    public CloudReply Fence(string group, long epoch)
    {
        if (Refusal("fence", group, epoch, server: "", token: "") is { } refused)
        {
            return refused;
        }

        return new CloudReply(StatusCodes.Status200OK, new { group, epoch });
    }

    /// <summary>
    /// Creates a server (201). Repeating a token returns the original server (200), even if it is now DELETED. Reusing a token with a
    /// different body returns 422.
    /// </summary>
    public CloudReply Create(NewServer order, int? quota)
    {
        var (group, name, token, epoch, label, launch) = order;
        if (Refusal("create", group, epoch, server: "", token) is { } refused)
        {
            return refused;
        }

        if (One("WHERE grp = $a AND token = $b", group, token) is { } standing)
        {
            var same = Statement(
                "SELECT name = $c AND label = $d AND launch = $e FROM servers WHERE grp = $a AND token = $b", group, token, name, label, launch);
            return (long)same.ExecuteScalar()! == 1
                ? new CloudReply(StatusCodes.Status200OK, standing)
                : CloudReply.Error(
                    StatusCodes.Status422UnprocessableEntity,
                    "TokenReusedError",
                    $"Token {token} of group {group} created {standing.Id} from another body; use a new token for another server.");
        }

        quota ??= options.Quota;
        var living = Statement($"SELECT COUNT(*) FROM servers INDEXED BY living_servers WHERE grp = $a AND {Living}", group);
        if ((long)living.ExecuteScalar()! >= quota)
        {
            return CloudReply.Error(StatusCodes.Status403Forbidden, "OverQuotaError", $"Group {group} has {quota} servers, which is its quota.");
        }

        if (OverLimit(order) is { } full)
        {
            return full;
        }

        return new CloudReply(StatusCodes.Status201Created, Find(Insert(order)));
    }

    /// <summary>Creates a second server with the same name and token, and returns its ID.</summary>
    public string Duplicate(NewServer order) => Insert(order with { Token = order.Token + Twin });

    /// <summary>Keeps a server in BUILD until <see cref="FinishBuilds"/>.</summary>
    public void StallBuild(string id) => Statement("UPDATE servers SET ready = NULL WHERE number = $a", NumberOf(id)).ExecuteNonQuery();

    /// <summary>Makes a server's build end in ERROR.</summary>
    public void FailBuild(string id) => Statement("UPDATE servers SET outcome = 'ERROR' WHERE number = $a", NumberOf(id)).ExecuteNonQuery();

    /// <summary>Ends all stalled builds.</summary>
    public CloudReply FinishBuilds()
    {
        Statement("UPDATE servers SET ready = created WHERE ready IS NULL").ExecuteNonQuery();
        return new CloudReply(StatusCodes.Status204NoContent, null);
    }

    /// <summary>Deletes a server. Returns 204, or 404 if the group has no such server.</summary>
    public CloudReply Delete(string group, string id, long epoch) =>
        Refusal("delete", group, epoch, id, token: "") ?? Remove(group, id, epoch, "");

    /// <summary>Removes a server from its group but leaves it running. Returns 204, or 404 if the group has no such server.</summary>
    public CloudReply Disown(string group, string id, long epoch)
    {
        if (Refusal("disown", group, epoch, id, token: "") is { } refused)
        {
            return refused;
        }

        var now = Now();
        if (Statement($"UPDATE servers SET disowned = $c WHERE number = $a AND grp = $b AND {Living}", NumberOf(id), group, now).ExecuteNonQuery() == 0)
        {
            return NoServer(id);
        }

        Record(now, "disowned", id, group, "", epoch, "");
        return new CloudReply(StatusCodes.Status204NoContent, null);
    }

    /// <summary>Moves a server to a group. It gets a new token, because the group may use the old one for another server.</summary>
    public CloudReply Adopt(string group, string id, long epoch)
    {
        if (Refusal("adopt", group, epoch, id, token: "") is { } refused)
            return refused;
        if (One($"WHERE number = $a AND {Living}", NumberOf(id)) is not { } server)
            return NoServer(id);
        Statement("UPDATE servers SET grp = $b, token = $c WHERE number = $a", NumberOf(id), group, id).ExecuteNonQuery();
        Record(Now(), "adopted", id, group, "", epoch, $"from {server.Group}");
        return new CloudReply(StatusCodes.Status204NoContent, null);
    }

    /// <summary>Lists the servers of all groups in creation order, after the server that the marker names.</summary>
    public CloudReply Inventory(string marker, int limit)
    {
        var servers = Many($"WHERE {Living} AND number > $a ORDER BY number LIMIT $b", NumberOf(marker), limit);
        if (Fleet is not null)
            servers = servers.ConvertAll(WithNodes);
        return new CloudReply(StatusCodes.Status200OK, new { servers, next = servers.Count == limit ? servers[^1].Id : null });
    }

    /// <summary>Simulates an operator deleting a server in the cloud's console, which bypasses fencing.</summary>
    public CloudReply DeleteByOperator(string id) =>
        Find(id) is { } server ? Remove(server.Group, id, epoch: 0, "by the operator") : NoServer(id);

    /// <summary>Records that a fault hit a server of the group, so that a checker can tell its effect from the owner's.</summary>
    public void RecordFault(string group, string id, string kind)
    {
        if (One($"WHERE number = $a AND grp = $b AND {Living}", NumberOf(id), group) is not null)
            Record(Now(), "faulted", id, group, "", epoch: 0, kind);
    }

    /// <summary>Sets a server's status, to simulate a hardware failure.</summary>
    public CloudReply SetStatus(string id, string status)
    {
        var changed = Statement(
            "UPDATE servers SET ready = created, outcome = $b WHERE number = $a AND deleted IS NULL", NumberOf(id), status).ExecuteNonQuery();
        return changed == 0 ? NoServer(id) : new CloudReply(StatusCodes.Status200OK, Find(id));
    }

    /// <summary>A server, even if it was deleted. Null if the ID is unknown.</summary>
    public CloudServer? Find(string id) => One("WHERE number = $a", NumberOf(id));

    /// <summary>One server, whether it exists or was deleted.</summary>
    public CloudReply Show(string id) =>
        Find(id) is { } server ? new CloudReply(StatusCodes.Status200OK, server) : NoServer(id);

    /// <summary>One server of a group, with its nodes: 404 if it belongs to another group or was disowned.</summary>
    public CloudReply Show(string id, string group) =>
        One("WHERE number = $a AND grp = $b AND disowned IS NULL", NumberOf(id), group) is { } server
            ? new CloudReply(StatusCodes.Status200OK, WithNodes(server))
            : NoServer(id);

    /// <summary>
    /// Lists a group's servers and their nodes in creation order. The last page also includes deleted servers that still have nodes.
    /// </summary>
    /// <param name="group">The group.</param>
    /// <param name="marker">The server ID to continue after, or null for the first page.</param>
    /// <param name="limit">The page size.</param>
    public ServerPage List(string group, string? marker, int limit)
    {
        var servers = Many(
            $"WHERE grp = $a AND {Living} AND number > $b ORDER BY number LIMIT $c", group, marker is null ? 0 : NumberOf(marker), limit);
        var next = servers.Count == limit ? servers[^1].Id : null;
        var nodes = NodesOf(group);
        if (next is null)
        {
            var listed = servers.Select(server => server.Id);
            foreach (var id in nodes.Select(ofServer => ofServer.Key).Except(listed, StringComparer.Ordinal).ToArray())
                servers.AddRange(Many("WHERE number = $a AND deleted IS NOT NULL AND disowned IS NULL", NumberOf(id)));
        }

        servers = servers.ConvertAll(server => nodes.Contains(server.Id) ? server with { Nodes = [.. nodes[server.Id]] } : server);
        return new ServerPage(servers, next) { OwnerCluster = OwnerOf(group) };
    }

    /// <summary>Reads the log of applied and rejected calls, oldest first.</summary>
    /// <param name="group">The group, or null for all groups.</param>
    /// <param name="after">The sequence number to continue after.</param>
    /// <param name="limit">The page size.</param>
    public CloudReply Read(string? group, long after, int limit)
    {
        using var reader = Statement(
            group is null
                ? "SELECT seq, at, action, server, grp, token, epoch, detail FROM ledger WHERE seq > $a ORDER BY seq LIMIT $b"
                : "SELECT seq, at, action, server, grp, token, epoch, detail FROM ledger WHERE seq > $a AND grp = $c ORDER BY seq LIMIT $b",
            group is null ? [after, limit] : [after, limit, group]).ExecuteReader();
        var entries = new List<LedgerEntry>();
        while (reader.Read())
        {
            entries.Add(new LedgerEntry(
                reader.GetInt64(0), Time(reader.GetInt64(1)), reader.GetString(2), reader.GetString(3), reader.GetString(4),
                reader.GetString(5), reader.GetInt64(6), reader.GetString(7)));
        }

        return new CloudReply(StatusCodes.Status200OK, new { entries, next = entries.Count == limit ? entries[^1].Seq : (long?)null });
    }

    /// <summary>Returns totals across all groups, with the call count.</summary>
    public CloudReply Totals(long calls)
    {
        using var reader = Statement(
            """
            SELECT (SELECT COUNT(*) FROM servers WHERE deleted IS NULL), (SELECT COUNT(*) FROM servers),
                   (SELECT COUNT(*) FROM fences), (SELECT COUNT(*) FROM ledger WHERE action = 'refused')
            """).ExecuteReader();
        reader.Read();
        return new CloudReply(StatusCodes.Status200OK, new
        {
            servers = reader.GetInt64(0),
            created = reader.GetInt64(1),
            groups = reader.GetInt64(2),
            refused = reader.GetInt64(3),
            calls,
        });
    }

    /// <inheritdoc/>
    public void Dispose() => _database.Dispose();

    private static string IdOf(long number) => string.Create(CultureInfo.InvariantCulture, $"srv-{number:D6}");

    /// <summary>Parses the number in a server ID. A malformed ID yields 0, which matches no server.</summary>
    private static long NumberOf(string id) =>
        id.StartsWith("srv-", StringComparison.Ordinal)
        && long.TryParse(id.AsSpan(4), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static string TokenOf(string stored) => stored.EndsWith(Twin, StringComparison.Ordinal) ? stored[..^Twin.Length] : stored;

    private static DateTimeOffset Time(long milliseconds) => DateTimeOffset.FromUnixTimeMilliseconds(milliseconds);

    private static CloudReply NoServer(string id) => CloudReply.Error(StatusCodes.Status404NotFound, "ServerNotFoundError", $"There is no server {id}.");

    private long Now() => time.GetUtcNow().ToUnixTimeMilliseconds();

    private void SetFence(string group, long epoch, string detail)
    {
        Statement("INSERT INTO fences (grp, epoch) VALUES ($a, $b) ON CONFLICT (grp) DO UPDATE SET epoch = $b", group, epoch)
            .ExecuteNonQuery();
        Record(Now(), "fenced", "", group, "", epoch, detail);
    }

    private string Insert(NewServer order)
    {
        var now = Now();
        var ready = now + (long)options.BuildTime.TotalMilliseconds;
        var number = (long)Statement(
            """
            INSERT INTO servers (grp, name, token, label, launch, epoch, created, ready, outcome)
            VALUES ($a, $b, $c, $d, $e, $f, $g, $h, 'ACTIVE') RETURNING number
            """,
            order.Group, order.Name, order.Token, order.Label, order.Launch, order.Epoch, now, ready).ExecuteScalar()!;
        var id = IdOf(number);
        Record(now, "created", id, order.Group, order.Token, order.Epoch, order.Name);
        return id;
    }

    private CloudReply Remove(string group, string id, long epoch, string detail)
    {
        var now = Now();
        // Only the operator, who has no epoch, can delete a disowned server.
        var deletable = epoch == 0 ? "deleted IS NULL" : Living;
        var removed = Statement(
            $"UPDATE servers SET deleted = $c WHERE number = $a AND grp = $b AND {deletable}", NumberOf(id), group, now).ExecuteNonQuery();
        if (removed == 0)
        {
            return NoServer(id);
        }

        Record(now, "deleted", id, group, "", epoch, detail);
        return new CloudReply(StatusCodes.Status204NoContent, null);
    }

    private void Record(long at, string action, string server, string group, string token, long epoch, string detail) => Statement(
        "INSERT INTO ledger (at, action, server, grp, token, epoch, detail) VALUES ($a, $b, $c, $d, $e, $f, $g)",
        at, action, server, group, token, epoch, detail).ExecuteNonQuery();

    private CloudServer? One(string where, params ReadOnlySpan<object> values) => Many(where, values) is [var server] ? server : null;

    private List<CloudServer> Many(string where, params ReadOnlySpan<object> values)
    {
        var now = Now();
        using var reader = Statement($"SELECT {Columns} FROM servers {where}", values).ExecuteReader();
        var servers = new List<CloudServer>();
        while (reader.Read())
        {
            var server = new CloudServer(
                Id: IdOf(reader.GetInt64(0)),
                Group: reader.GetString(1),
                Name: reader.GetString(2),
                Status: StatusOf(reader, now),
                Token: TokenOf(reader.GetString(3)),
                Epoch: reader.GetInt64(5),
                Created: Time(reader.GetInt64(6)),
                Label: reader.GetString(4))
            {
                OwnerCluster = reader.IsDBNull(12) ? null : reader.GetString(12),
                FirstCluster = reader.IsDBNull(13) ? null : reader.GetString(13),
            };
            var fleet = reader.GetBoolean(11) ? Fleet : null;
            servers.Add(fleet?.Describe(server, hasLaunchConfiguration: reader.GetBoolean(10)) ?? server);
        }

        return servers;
    }

    private static string StatusOf(SqliteDataReader row, long now)
    {
        const int Ready = 7, Outcome = 8, Deleted = 9;
        if (!row.IsDBNull(Deleted))
            return "DELETED";

        var isBuilding = row.IsDBNull(Ready) || row.GetInt64(Ready) > now;
        return isBuilding ? "BUILD" : row.GetString(Outcome);
    }

    private SqliteCommand Statement(string text, params ReadOnlySpan<object> values) => _database.Statement(text, values);
}

/// <summary>The body of a create call.</summary>
internal sealed record NewServer(string Group, string Name, string Token, long Epoch, string Label, string Launch);

/// <summary>A page of a listing. <c>Next</c> is the marker of the next page, or null on the last.</summary>
internal sealed record ServerPage(IReadOnlyList<CloudServer> Servers, string? Next)
{
    /// <summary>The cluster that owns the listed group, or empty if none does.</summary>
    public string OwnerCluster { get; init; } = "";
}
