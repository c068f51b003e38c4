using ActorDist.Lab.AppChecks.Models;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.AppChecks;

/// <summary>Tries the write and the read through every node of a healthy cluster, so that a mistake in them shows at once.</summary>
internal sealed class RouteTrial(CheckClient client, CancellationToken cancellation)
{
    /// <summary>The fewest that show how a reply lists several.</summary>
    private const int FewestWrites = 2;

    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(250);

    /// <summary>The first request waits for shards, the JIT and the database's tables.</summary>
    private static readonly TimeSpan CallTimeout = TimeSpan.FromSeconds(20);

    /// <summary>On a slow machine, a cold start can outlast several of the application's own timeouts.</summary>
    private static readonly TimeSpan ColdStart = TimeSpan.FromSeconds(60);

    private static readonly TimeSpan FillTime = TimeSpan.FromSeconds(15);

    /// <summary>How long a server error that comes at once, or a missing value, may last.</summary>
    public TimeSpan WarmUp { get; init; } = TimeSpan.FromSeconds(8);

    /// <summary>Leaves the nodes that serve the routes in the client. Returns why the check cannot work, or null.</summary>
    public async Task<RouteFailure?> RunAsync(IReadOnlyList<NodeSpec> nodes)
    {
        var unwritten = client.History.Unwritten();
        var first = await Task.WhenAll(nodes.Select(node => ReadAsync(unwritten, node, _ => true)));
        client.Nodes = [.. nodes.Where((_, index) => first[index].Answer is not null)];
        if (client.Nodes.Count == 0)
            return new RouteFailure("No node listens on its HTTP port. Leave the port to ASPNETCORE_URLS, or pass {http} with --arg.");
        if (Array.Find(first, result => result is { Answer: not null, Read: null }) is { } failed)
            return Unanswered(failed);

        var before = first.First(result => result.Read is not null);
        if (client.Definition.Model is CounterCheck)
            client.Reader.Baseline = before.Read!.Values[0];
        else if (before.Read!.Values.Count > 0)
            return new RouteFailure("The read shows a write that was never sent. Name the stored value with --field.", before.Answer);

        return await TryWritesAsync();
    }

    private static RouteFailure Unanswered(ReadResult result) =>
        new(result.Obstacle ?? "The read fails on a healthy cluster.", result.Answer);

    private static RouteFailure Rejected(AppAnswer? answer, int earlier)
    {
        const string Fails = "The write fails on a healthy cluster.";
        if (answer?.Status is 415)
            return new RouteFailure($"{Fails} Name the type of its body with --header \"Content-Type: ...\".", answer);
        return new RouteFailure(earlier < FewestWrites ? Fails : $"{Fails} If a key takes only {earlier}, pass --writes-per-key.", answer);
    }

    private async Task<RouteFailure?> TryWritesAsync()
    {
        CheckedKey? key = null;
        var acknowledged = new List<CheckedWrite>();
        var count = Math.Min(Math.Max(FewestWrites, client.Nodes.Count), client.Definition.WritesPerKey);
        while (acknowledged.Count < count)
        {
            if (await WriteAsync(client.Nodes[acknowledged.Count % client.Nodes.Count]) is { } failure)
                return failure;
        }

        var writer = client.Nodes[(count - 1) % client.Nodes.Count];
        if (await TryReadAsync(key!, acknowledged[^1], writer) is { } unfit)
            return unfit;
        if (client.Definition.HasKeyPerWrite || client.Definition.Model is SiblingCheck)
            return null;

        var deadline = client.Now + FillTime.TotalSeconds;
        while (acknowledged.Count < client.Definition.FirstWrites && client.Now < deadline)
        {
            if (await WriteAsync(writer) is { } failure)
                return failure;
        }

        return await TryLongReadAsync(key!, acknowledged[(count - 1)..], writer);

        async Task<RouteFailure?> WriteAsync(NodeSpec node)
        {
            var began = client.Now;
            while (true)
            {
                var next = client.History.Next(client.Now, key);
                key = next.Key;
                var answer = await client.WriteAsync(next.Write, node, CallTimeout);
                next.Write.Close();
                if (next.Write.Acknowledgement is not null)
                {
                    acknowledged.Add(next.Write);
                    return null;
                }

                if (answer is not { IsTransient: true } || !MayWait(began, next.Write.From))
                    return Rejected(answer, acknowledged.Count);
                await Task.Delay(Pause, cancellation);
            }
        }
    }

    /// <summary>These writes went through one node, one after another. If the read lacks some, no fault is needed to see that.</summary>
    private async Task<RouteFailure?> TryLongReadAsync(CheckedKey key, List<CheckedWrite> writes, NodeSpec writer)
    {
        if (client.Definition.Model is not SetCheck)
            return null;

        var result = await ReadAsync(key, writer, read => writes.TrueForAll(write => read.Values.Contains(write.Value)));
        if (result.Read is not { } last)
            return Unanswered(result);
        if (writes.TrueForAll(write => last.Values.Contains(write.Value)))
            return null;

        return new RouteFailure(
            $"Without any fault, the read shows only {last.Values.Count} of a key's {key.Writes.Count} values. If it returns a page, "
                + "ask for a larger one, or pass --writes-per-key. Otherwise the application has lost them.",
            result.Answer);
    }

    /// <summary>An answer that took long was a timeout, which a cold start explains. One that came at once was an error.</summary>
    private bool MayWait(double firstCall, double lastCall) =>
        client.Now - firstCall < (client.Now - lastCall > 1 ? ColdStart : WarmUp).TotalSeconds;

    /// <summary>If one node shows the write, the routes are right. Another node that lacks it is then a matter for the audit.</summary>
    private async Task<RouteFailure?> TryReadAsync(CheckedKey key, CheckedWrite write, NodeSpec writer)
    {
        var result = await ReadAsync(key, writer, Shows);
        if (result.Read is not { } read)
            return Unanswered(result);
        if (!Shows(read))
            return new RouteFailure($"The read does not show the acknowledged write of {write.Label} ({write.Route}).", result.Answer);

        var times = read.Values.CountBy(value => value).Max(count => count.Value);
        if (times > 1)
        {
            return new RouteFailure(
                $"The read shows a value {times} times after one write. Unless it is stored that often, name its JSON field with --field, "
                    + $"or pass --occurrences {times * (client.Definition.Plan.Occurrences ?? 1)}.",
                result.Answer);
        }

        var showsHistory = client.Definition.Model is RegisterCheck && read.Values.Count > 1;
        return showsHistory
            ? new RouteFailure("The read shows several values. Name the current one with --field, or use --model set.", result.Answer)
            : null;

        bool Shows(CheckedRead seen) => client.Definition.Model is CounterCheck ? seen.Values[0] > 0 : seen.Values.Contains(write.Value);
    }

    private async Task<ReadResult> ReadAsync(CheckedKey key, NodeSpec node, Func<CheckedRead, bool> isEnough)
    {
        var began = client.Now;
        while (true)
        {
            var called = client.Now;
            var result = await client.ReadAsync(key, node, CallTimeout);
            var mayImprove = result.Read is { } read ? !isEnough(read) : result.Answer is { IsTransient: true };
            if (!mayImprove || !MayWait(began, called))
                return result;
            await Task.Delay(Pause, cancellation);
        }
    }
}

/// <summary>Why a check cannot begin. The answer may hold the user's secrets, so it is printed but not saved.</summary>
internal sealed record RouteFailure(string Reason, AppAnswer? Answer = null)
{
    public override string ToString() => Answer is null ? Reason : $"{Reason}{Environment.NewLine}  {Answer.Shortened()}";
}
