using ActorDist.Harness.Runs;
using ActorDist.Lab.AppChecks;
using ActorDist.Testbed.Processes;

namespace ActorDist.AppTest.Runs;

/// <summary>
/// Tells an entity that cannot be reached from a route that is wrong, after the first calls of a test have failed. If a node answers the
/// same read for other keys, the route is right and the application is at fault.
/// </summary>
internal sealed class SilentKeyCheck(CheckClient client)
{
    private const int OtherKeys = 8;

    /// <summary>An error that comes sooner is an answer, and not the application's timeout.</summary>
    private const double ShortestTimeoutSeconds = 1;

    private const string Advice =
        "If the entity is sharded, its shard ID must be the same in every process. That of string.GetHashCode() is not.";

    /// <summary>Returns the violation, or null if the failure is not limited to some keys.</summary>
    public async Task<TestEndedException?> RunAsync(AppAnswer? failure)
    {
        var node = client.Nodes.FirstOrDefault(each => string.Equals(each.Name, failure?.Node, StringComparison.Ordinal));
        if (node is null || !failure!.IsTransient || !client.Definition.HasKeys)
            return null;

        var others = Enumerable.Range(1, OtherKeys).Select(which => client.History.Unwritten(which)).ToList();
        await Task.WhenAll(others.Select(other => client.ReadAsync(other, node)));
        if (others.Find(other => !other.Reads.IsEmpty) is not { } answered)
            return null;

        // This read comes last, so that a slow start cannot explain it.
        var key = client.History.Keys is [.., var last] ? last : client.History.Unwritten();
        var asked = client.Now;
        if (!await TimesOutAsync(key, node))
            return null;

        var violation = new Violation(
            ViolationKind.Unavailable,
            $"An entity cannot be reached without any fault: {key.Route} times out on {node.Name}, although other keys are answered.",
            [
                Story.Of(answered.Reads.First(), answered.Route, "in time"),
                new RunEvent(asked, node.Name, $"{node.Name} got {key.Route}, which timed out"),
            ]);
        return new TestEndedException(violation) { Details = [$"{failure.Shortened()}", Advice] };
    }

    private async Task<bool> TimesOutAsync(CheckedKey key, NodeSpec node)
    {
        var asked = client.Now;
        var result = await client.ReadAsync(key, node);
        return result.Answer is { IsTransient: true } && client.Now - asked >= ShortestTimeoutSeconds;
    }
}
