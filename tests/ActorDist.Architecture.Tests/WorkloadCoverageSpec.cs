using System.Text.Json;
using ActorDist.Architecture.Tests.Compatibility;
using ActorDist.Cluster.Crdts.Types;
using ActorDist.NodeVerification.Workloads;
using ActorDist.NodeVerification.Workloads.Crdts;
using Xunit;

namespace ActorDist.Architecture.Tests;

/// <summary>Everything that a client can do has a workload of the soak and the simulator, or a reason why not.</summary>
public sealed class WorkloadCoverageSpec
{
    private const string Group = "/v1.0/{tenant}/groups/{groupId}";
    private const string Policy = Group + "/policies/{policyId}";

    private static readonly Dictionary<string, string[]> Workloads = new(StringComparer.Ordinal)
    {
        ["registers"] = ["GET,PUT,DELETE /v1/registers/{key}", "POST /v1/registers/{key}/append", "POST /v1/registers/{key}/cas"],
        ["register-queries"] = ["GET /v1/registers", "GET /v1/registers/{key}/watch", "POST /v1/registers/{key}/increment"],
        ["txn-lists"] = ["POST /v1/transactions"],
        ["quorum-siblings"] = ["GET,PUT,DELETE /v1/quorum/{bucket}/{key}", "GET /v1/quorum-replicas/{bucket}/{key}"],
        ["state-crdts"] = ["GET,PUT,POST,DELETE /v1/crdts/{type}/{name}"],
        ["streams"] = ["GET /v1/crdts/{type}/{name}/changes"],
        ["recipes"] = ["GET /v1/recipes/{kind}", "GET /v1/recipes/{kind}/{name}", "POST /v1/recipes/{kind}/{name}/{operation}"],
        ["long-locks"] = ["POST /v1/recipes/sessions", "POST /v1/recipes/sessions/renew"],
        ["lock"] = ["DELETE /v1/recipes/sessions/{session}"],
        ["requests"] = ["PUT /v1/requests/{requestId}", "GET /v1/requests", "GET /v1/groups", $"GET {Group}"],
        ["groups"] = ["POST /v1.0/{tenant}/groups", $"POST {Policy}/execute", $"GET {Group}/state", $"GET {Group}/explain"],
        ["group-lifecycle"] =
        [
            "GET /v1/requests/{requestId}", "GET /v1.0/{tenant}/groups", $"DELETE {Group}", $"PUT {Group}/config", $"POST {Group}/pause", $"POST {Group}/resume",
            $"POST {Group}/scale", $"POST {Group}/policies", $"PUT,DELETE {Policy}", $"POST {Policy}/webhooks", $"DELETE {Policy}/webhooks/{{webhookId}}",
            "POST /v1.0/execute/*", $"PUT {Group}/launch", $"DELETE {Group}/servers/{{serverId}}", $"PUT,DELETE {Group}/servers/{{serverId}}/protection",
        ],
    };

    /// <summary>A trailing asterisk matches the rest of a path.</summary>
    private static readonly Dictionary<string, string[]> Reasons = new(StringComparer.Ordinal)
    {
        ["They teach: one runs commands that workloads cover, and the other stores nothing."] = ["POST /v1/traces", "GET /v1/playground"],
        ["lab upgrade checks it, because the simulator runs only one version."] = ["PUT /v1/upgrade/finalized"],
        ["The simulator's operator and its health check use them."] = ["GET,POST /v1/replicas", "GET /v1/doctor"],
        ["SimulatedWalkSpec compares it with real writes under faults."] = ["GET /v1/health"],
        ["The simulator's operator calls the same service inside the node."] =
            ["GET /v1/backups", "GET,PUT,DELETE /v1/backups/{name}", "POST /v1/backups/{name}/download"],
        ["They control or inspect a node, and promise nothing about data."] =
            ["GET,PUT,POST,DELETE /v1/faults*", "GET,PUT /v1/log/level", "GET /v1/quorum", "POST /v1/quorum/repair", "GET /v1/registers/{key}/replicas", "GET /v1/crdts"],
        ["They are constant."] = ["GET /v1/crdts/types", "GET /v1.0/openapi.json", "GET /v1.0/{tenant}/limits"],
        ["It is a benchmark baseline, and off by default."] = ["GET,PUT /v1/distributed-data/{key}"],
        ["They show the nodes' own records. The workloads check the effects instead."] =
            ["GET /v1/transactions/{name}", $"GET {Group}/history"],
        ["A document is a text CRDT, which state-crdts covers. Revisions and cursors belong to one node."] = ["GET,POST /v1/documents/*"],
        ["They change neither a group's size nor its choice of servers. OtterBehaviourSpec checks their rules."] =
        [
            $"GET {Group}/config", $"GET {Group}/launch", $"POST {Group}/converge", $"GET {Group}/policies*", $"GET {Group}/servers*",
            $"PUT {Policy}/webhooks/{{webhookId}}",
        ],
    };

    [Fact]
    public async Task Every_route_has_a_workload_or_a_reason()
    {
        var routes = (await ProgramSurfaces.RoutesAsync()).Lines.Where(line => line.Split(' ') is [not "", ['/', 'v', '1', ..]]).ToList();
        var listed = Workloads.Values.Concat(Reasons.Values).SelectMany(entries => entries).Select(entry => entry.Split(' '))
            .SelectMany(entry => entry[0].Split(','), (entry, method) => $"{method} {entry[1]}").ToList();

        Assert.All(routes, route => Assert.True(listed.Exists(entry => Matches(entry, route)), $"Give {route} a workload, or a reason in this file."));
        Assert.All(listed, entry => Assert.True(routes.Exists(route => Matches(entry, route)), $"{entry} is not a route."));
        Assert.Empty(Workloads.Keys.Except(SoakWorkloads.Names, StringComparer.Ordinal));

        static bool Matches(string entry, string route) =>
            entry.EndsWith('*') ? route.StartsWith(entry[..^1], StringComparison.Ordinal) : route.Equals(entry, StringComparison.Ordinal);
    }

    [Fact]
    public void The_workloads_generate_every_operation_of_every_crdt_type()
    {
        var random = new Random(1);

        var drawn = CrdtDefinitions.All.SelectMany(
            _ => Enumerable.Range(0, 300), (type, number) => $"{type.Type} {JsonSerializer.SerializeToNode(type.Draw(random, number).Body)!["Act"]}");

        Assert.Empty(CrdtTypes.All.SelectMany(type => type.Acts, (type, act) => $"{type.Name} {act}").Except(drawn, StringComparer.Ordinal));
    }
}
