using System.Globalization;
using ActorDist.Testbed.Cloud;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;

namespace ActorDist.Lab.Cloud;

/// <summary>
/// Stores the cloud's servers and their full change history in one SQLite file. Changes are fsynced before the reply (write-ahead log,
/// synchronous = FULL), so they survive a restart. Not thread-safe.
/// </summary>
internal sealed partial class CloudLedger : IDisposable
{
    private const string Schema = """
        PRAGMA journal_mode = WAL;
        PRAGMA synchronous = FULL;
        CREATE TABLE IF NOT EXISTS servers (
            number INTEGER PRIMARY KEY AUTOINCREMENT, grp TEXT NOT NULL, name TEXT NOT NULL, token TEXT NOT NULL, label TEXT NOT NULL,
            launch TEXT NOT NULL, epoch INTEGER NOT NULL, created INTEGER NOT NULL, ready INTEGER, outcome TEXT NOT NULL, deleted INTEGER,
            disowned INTEGER);
        CREATE UNIQUE INDEX IF NOT EXISTS server_tokens ON servers (grp, token);
        CREATE INDEX IF NOT EXISTS living_servers ON servers (grp, number) WHERE deleted IS NULL AND disowned IS NULL;
        CREATE TABLE IF NOT EXISTS nodes (
            balancer TEXT NOT NULL, server TEXT NOT NULL, number INTEGER NOT NULL, port INTEGER NOT NULL, condition TEXT NOT NULL,
            changed INTEGER NOT NULL, connections INTEGER NOT NULL, PRIMARY KEY (balancer, server));
        CREATE INDEX IF NOT EXISTS server_nodes ON nodes (number) WHERE number > 0;
        CREATE TABLE IF NOT EXISTS fences (grp TEXT PRIMARY KEY, epoch INTEGER NOT NULL);
        CREATE TABLE IF NOT EXISTS ledger (
            seq INTEGER PRIMARY KEY AUTOINCREMENT, at INTEGER NOT NULL, action TEXT NOT NULL, server TEXT NOT NULL, grp TEXT NOT NULL,
            token TEXT NOT NULL, epoch INTEGER NOT NULL, detail TEXT NOT NULL);
        CREATE INDEX IF NOT EXISTS ledger_groups ON ledger (grp, seq);
        CREATE INDEX IF NOT EXISTS ledger_refusals ON ledger (seq) WHERE action = 'refused';
        """;

    private const string Columns = "number, grp, name, token, label, epoch, created, ready, outcome, deleted";
    private const string Living = "deleted IS NULL AND disowned IS NULL";

    /// <summary>
    /// The token suffix of a duplicate server created by a fault. Listings strip it, so both servers show the same token.
    /// </summary>
    private const string Twin = "#2";

    private readonly SqliteConnection _connection;
    private readonly Dictionary<string, SqliteCommand> _statements = new(StringComparer.Ordinal);
    private readonly Dictionary<long, LateChange> _late = [];
    private readonly CloudOptions _options;
    private readonly TimeProvider _time;

    /// <summary>Opens or creates the ledger file.</summary>
    /// <exception cref="SqliteException">The file cannot be opened or is not a ledger.</exception>
    public CloudLedger(CloudOptions options, TimeProvider time)
    {
        _options = options;
        _time = time;
        _connection = new SqliteConnection(new SqliteConnectionStringBuilder
        {
            DataSource = options.Ledger,
            Pooling = false,
        }.ToString());
        _connection.Open();
        using var schema = _connection.CreateCommand();
        schema.CommandText = Schema;
        schema.ExecuteNonQuery();
    }

    /// <summary>Begins a transaction.</summary>
    public void Begin() => Statement("BEGIN").ExecuteNonQuery();

    /// <summary>Commits the transaction to disk.</summary>
    public void Commit() => Statement("COMMIT").ExecuteNonQuery();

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
    public CloudReply Create(string group, string name, string token, long epoch, string label, string launch, Trouble trouble)
    {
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

        var quota = trouble.Quota ?? _options.Quota;
        var living = Statement($"SELECT COUNT(*) FROM servers INDEXED BY living_servers WHERE grp = $a AND {Living}", group);
        if ((long)living.ExecuteScalar()! >= quota)
        {
            return CloudReply.Error(StatusCodes.Status403Forbidden, "OverQuotaError", $"Group {group} has {quota} servers, which is its quota.");
        }

        if (OverLimit() is { } full)
        {
            return full;
        }

        var number = Insert(group, name, token, epoch, label, launch, trouble);
        if (trouble.Twice)
        {
            RecordFault(group, IdOf(Insert(group, name, token + Twin, epoch, label, launch, trouble)), "twice");
        }

        return new CloudReply(StatusCodes.Status201Created, One("WHERE number = $a", number));
    }

    /// <summary>Deletes a server. Returns 204, or 404 if the group has no such server.</summary>
    public CloudReply Delete(string group, string id, long epoch) => Delete(group, id, epoch, Trouble.None);

    /// <summary>Deletes a server, subject to injected faults.</summary>
    public CloudReply Delete(string group, string id, long epoch, Trouble trouble)
    {
        if (Refusal("delete", group, epoch, id, token: "") is { } refused)
        {
            return refused;
        }

        if (trouble.HalfDeleted)
        {
            RecordFault(group, id, "half-deleted");
            return SetStatus(id, "ERROR") is { StatusCode: StatusCodes.Status200OK } ? new CloudReply(StatusCodes.Status204NoContent, null) : NoServer(id);
        }

        var before = trouble.ListedLate > TimeSpan.Zero ? One("WHERE number = $a", NumberOf(id)) : null;
        var reply = Remove(group, id, epoch, "");
        if (reply.StatusCode == StatusCodes.Status204NoContent && trouble.ListedLate > TimeSpan.Zero)
        {
            _late[NumberOf(id)] = new LateChange(group, Now() + (long)trouble.ListedLate.TotalMilliseconds, before);
        }

        return reply;
    }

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
        return new CloudReply(StatusCodes.Status200OK, new { servers, next = servers.Count == limit ? servers[^1].Id : null });
    }

    /// <summary>Simulates an operator deleting a server in the cloud's console, which bypasses fencing.</summary>
    public CloudReply DeleteByOperator(string id) =>
        One("WHERE number = $a", NumberOf(id)) is { } server ? Remove(server.Group, id, epoch: 0, "by the operator") : NoServer(id);

    /// <summary>Records that an injected fault hit a server of the group, so that a checker can tell its effect from the owner's.</summary>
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
        return changed == 0 ? NoServer(id) : new CloudReply(StatusCodes.Status200OK, One("WHERE number = $a", NumberOf(id)));
    }

    /// <summary>One server, whether it exists or was deleted.</summary>
    public CloudReply Show(string id) =>
        One("WHERE number = $a", NumberOf(id)) is { } server ? new CloudReply(StatusCodes.Status200OK, server) : NoServer(id);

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
    public CloudReply List(string group, string? marker, int limit)
    {
        var servers = Many(
            $"WHERE grp = $a AND {Living} AND number > $b ORDER BY number LIMIT $c", group, marker is null ? 0 : NumberOf(marker), limit);
        var next = servers.Count == limit ? servers[^1].Id : null;
        var late = Late(group);
        var nodes = NodesOf(group);
        servers.RemoveAll(server => late.Exists(change => change.Number == NumberOf(server.Id) && change.Before is null));
        if (next is null)
        {
            servers.AddRange(late.Select(change => change.Before).OfType<CloudServer>());
            var listed = servers.Select(server => server.Id);
            foreach (var id in nodes.Select(ofServer => ofServer.Key).Except(listed, StringComparer.Ordinal).ToArray())
                servers.AddRange(Many("WHERE number = $a AND deleted IS NOT NULL AND disowned IS NULL", NumberOf(id)));
        }

        servers = servers.ConvertAll(server => nodes.Contains(server.Id) ? server with { Nodes = [.. nodes[server.Id]] } : server);
        return new CloudReply(StatusCodes.Status200OK, new { servers, next });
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
    public void Dispose()
    {
        foreach (var statement in _statements.Values)
        {
            statement.Dispose();
        }

        _connection.Dispose();
    }

    private static string IdOf(long number) => string.Create(CultureInfo.InvariantCulture, $"srv-{number:D6}");

    /// <summary>Parses the number in a server ID. A malformed ID yields 0, which matches no server.</summary>
    private static long NumberOf(string id) =>
        id.StartsWith("srv-", StringComparison.Ordinal)
        && long.TryParse(id.AsSpan(4), NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : 0;

    private static string TokenOf(string stored) => stored.EndsWith(Twin, StringComparison.Ordinal) ? stored[..^Twin.Length] : stored;

    private static DateTimeOffset Time(long milliseconds) => DateTimeOffset.FromUnixTimeMilliseconds(milliseconds);

    private static CloudReply NoServer(string id) => CloudReply.Error(StatusCodes.Status404NotFound, "ServerNotFoundError", $"There is no server {id}.");

    private long Now() => _time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The fencing check (Kleppmann 2016): an epoch below the highest one seen is refused, a higher one becomes the fence.</summary>
    private CloudReply? Refusal(string operation, string group, long epoch, string server, string token)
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
            Statement("INSERT INTO fences (grp, epoch) VALUES ($a, $b) ON CONFLICT (grp) DO UPDATE SET epoch = $b", group, epoch).ExecuteNonQuery();
            Record(Now(), "fenced", "", group, "", epoch, "");
        }

        return null;
    }

    private long Insert(string group, string name, string token, long epoch, string label, string launch, Trouble trouble)
    {
        var now = Now();
        long? ready = trouble.Stuck ? null : now + (long)_options.BuildTime.TotalMilliseconds;
        var number = (long)Statement(
            """
            INSERT INTO servers (grp, name, token, label, launch, epoch, created, ready, outcome)
            VALUES ($a, $b, $c, $d, $e, $f, $g, $h, $i) RETURNING number
            """,
            group, name, token, label, launch, epoch, now, ready ?? (object)DBNull.Value, trouble.BuildError ? "ERROR" : "ACTIVE").ExecuteScalar()!;
        Record(now, "created", IdOf(number), group, token, epoch, name);
        if (trouble.ListedLate > TimeSpan.Zero)
        {
            _late[number] = new LateChange(group, now + (long)trouble.ListedLate.TotalMilliseconds, Before: null);
            RecordFault(group, IdOf(number), "listed-late");
        }

        return number;
    }

    /// <summary>
    /// Returns the group's changes that listings still hide, each with the server's earlier state (null for a new server).
    /// </summary>
    private List<(long Number, CloudServer? Before)> Late(string group)
    {
        foreach (var (number, change) in _late)
        {
            if (change.UntilMs <= Now())
            {
                _late.Remove(number);
            }
        }

        return [.. _late.Where(each => string.Equals(each.Value.Group, group, StringComparison.Ordinal)).Select(each => (each.Key, each.Value.Before))];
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
            var status = !reader.IsDBNull(9) ? "DELETED" : reader.IsDBNull(7) || reader.GetInt64(7) > now ? "BUILD" : reader.GetString(8);
            if (status is "ACTIVE" && Fleet is not null)
                status = Fleet.StatusOf(IdOf(reader.GetInt64(0)));
            servers.Add(new CloudServer(
                IdOf(reader.GetInt64(0)), reader.GetString(1), reader.GetString(2), status, TokenOf(reader.GetString(3)), reader.GetInt64(5),
                Time(reader.GetInt64(6)), reader.GetString(4)));
        }

        return servers;
    }

    /// <summary>Returns a cached prepared statement with the values bound to $a, $b and so on.</summary>
    private SqliteCommand Statement(string text, params ReadOnlySpan<object> values)
    {
        if (!_statements.TryGetValue(text, out var statement))
        {
            statement = _connection.CreateCommand();
            statement.CommandText = text;
            for (var i = 0; i < values.Length; i++)
            {
                statement.Parameters.Add(new SqliteParameter($"${(char)('a' + i)}", values[i]));
            }

            _statements.Add(text, statement);
        }

        for (var i = 0; i < values.Length; i++)
        {
            statement.Parameters[i].Value = values[i];
        }

        return statement;
    }

    /// <summary>A change that listings hide for a while. A restart reveals it immediately.</summary>
    /// <param name="Group">The server's group.</param>
    /// <param name="UntilMs">When it becomes visible, in Unix milliseconds.</param>
    /// <param name="Before">The state to list until then, or null to omit the server.</param>
    private sealed record LateChange(string Group, long UntilMs, CloudServer? Before);
}
