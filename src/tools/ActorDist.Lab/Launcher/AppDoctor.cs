using ActorDist.Harness.Clients;
using ActorDist.Harness.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary>Asks each node of an application for its own problems.</summary>
internal static class AppDoctor
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    /// <summary>A node that does not answer is a problem too.</summary>
    public static async Task<IEnumerable<AppProblem>> ReadAsync(IEnumerable<NodeProcess> nodes, CancellationToken cancellation)
    {
        var reports = await Task.WhenAll(nodes.Select(ReadOneAsync));
        return reports.SelectMany(problems => problems);

        async Task<IReadOnlyList<AppProblem>> ReadOneAsync(NodeProcess node)
        {
            var at = new Uri(node.Spec.Http, "v1/doctor");
            var reply = await NodeHttp.SendAsync(HttpMethod.Get, at, body: null, Timeout, cancellation);
            return reply.IsDone
                ? reply.Read<Diagnosis>(at).Checks
                : [new AppProblem(node.Name, "no-answer", $"The doctor got no report: {reply.Error}", "See the node's log.")];
        }
    }

    private sealed record Diagnosis(IReadOnlyList<AppProblem> Checks);
}

internal sealed record AppProblem(string Node, string Check, string Message, string Remedy)
{
    public override string ToString() => $"{Node}: {Message} {Remedy}";
}
