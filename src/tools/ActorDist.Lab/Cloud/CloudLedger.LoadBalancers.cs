using ActorDist.Harness.Cloud;
using Microsoft.AspNetCore.Http;

namespace ActorDist.Lab.Cloud;

/// <summary>The nodes of load balancers.</summary>
internal sealed partial class CloudLedger
{
    private const string Enabled = "ENABLED";

    /// <summary>
    /// Sets a server's load balancer node to ENABLED or DRAINING (no new connections). Returns 200, or 404 for an unknown server.
    /// </summary>
    public CloudReply PutNode(string group, string id, long epoch, string balancer, int port, string condition)
    {
        if (Refusal(condition is Enabled ? "attach" : "drain", group, epoch, id, token: "") is { } refused)
        {
            return refused;
        }

        if ((long)Statement($"SELECT COUNT(*) FROM servers WHERE number = $a AND grp = $b AND {Living}", NumberOf(id), group).ExecuteScalar()! == 0)
        {
            return NoServer(id);
        }

        var now = Now();
        // Repeating the call changes nothing, not even the timestamp.
        var changed = Statement(
            """
            INSERT INTO nodes (balancer, server, number, port, condition, changed, connections) VALUES ($a, $b, $c, $d, $e, $f, 0)
            ON CONFLICT (balancer, server) DO UPDATE SET port = $d, condition = $e, changed = $f WHERE port <> $d OR condition <> $e
            """,
            balancer, id, NumberOf(id), port, condition, now).ExecuteNonQuery();
        if (changed > 0)
        {
            Record(now, condition is Enabled ? "attached" : "draining", id, group, "", epoch, $"{balancer}:{port}");
            Reroute();
        }

        return new CloudReply(StatusCodes.Status200OK, NodesWhere("balancer = $a AND server = $b", balancer, id)[0]);
    }

    /// <summary>Detaches a server from a load balancer. Returns 204, or 404 if it is not attached.</summary>
    public CloudReply RemoveNode(string group, string id, long epoch, string balancer)
    {
        if (Refusal("detach", group, epoch, id, token: "") is { } refused)
        {
            return refused;
        }

        var removed = RemoveNodeByOperator(id, balancer);
        if (removed.StatusCode == StatusCodes.Status204NoContent)
        {
            Record(Now(), "detached", id, group, "", epoch, balancer);
        }

        return removed;
    }

    /// <summary>Sets a node's connection count, creating the node if needed. The server need not belong to any group.</summary>
    public CloudReply PutNodeByOperator(string id, string balancer, int port, int connections)
    {
        Statement(
            """
            INSERT INTO nodes (balancer, server, number, port, condition, changed, connections) VALUES ($a, $b, $c, $d, $e, $f, $g)
            ON CONFLICT (balancer, server) DO UPDATE SET connections = $g
            """,
            balancer, id, NumberOf(id), port, Enabled, Now(), connections).ExecuteNonQuery();
        Reroute();
        return new CloudReply(StatusCodes.Status200OK, NodesWhere("balancer = $a AND server = $b", balancer, id)[0]);
    }

    /// <summary>Simulates an operator removing a load balancer node in the cloud's console.</summary>
    public CloudReply RemoveNodeByOperator(string id, string balancer)
    {
        var removed = Statement("DELETE FROM nodes WHERE balancer = $a AND server = $b", balancer, id).ExecuteNonQuery();
        Reroute();
        return removed == 0
            ? CloudReply.Error(StatusCodes.Status404NotFound, "NodeNotFoundError", $"Load balancer {balancer} has no node of server {id}.")
            : new CloudReply(StatusCodes.Status204NoContent, null);
    }

    /// <summary>Lists a load balancer's nodes, including those that an operator added.</summary>
    public CloudReply Nodes(string balancer) => new(StatusCodes.Status200OK, new { nodes = NodesWhere("balancer = $a", balancer) });

    public CloudServer WithNodes(CloudServer server) =>
        server with { Nodes = NodesWhere("number = $a AND number > 0", NumberOf(server.Id)) };

    /// <summary>A group's nodes by server. The query visits every server that the group ever had, so it runs only if nodes exist.</summary>
    private ILookup<string, CloudNode> NodesOf(string group) =>
        (Statement("SELECT 1 FROM nodes LIMIT 1").ExecuteScalar() is null
            ? []
            : NodesWhere("number > 0 AND number IN (SELECT number FROM servers WHERE grp = $a)", group))
        .ToLookup(node => node.Server, StringComparer.Ordinal);

    private List<CloudNode> NodesWhere(string where, params ReadOnlySpan<object> values)
    {
        using var reader = Statement($"SELECT balancer, server, port, condition, changed, connections FROM nodes WHERE {where} ORDER BY server", values)
            .ExecuteReader();
        var nodes = new List<CloudNode>();
        while (reader.Read())
        {
            nodes.Add(new CloudNode(
                reader.GetString(0), reader.GetString(1), reader.GetInt32(2), reader.GetString(3), Time(reader.GetInt64(4)), reader.GetInt32(5)));
        }

        return Fleet is { Backends: var backends }
            ? nodes.ConvertAll(node => node with { Connections = Math.Max(node.Connections, backends.Connections(node)) })
            : nodes;
    }
}
