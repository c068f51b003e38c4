using ActorDist.Pbm.Protocol;

namespace ActorDist.Pbm;

/// <summary>
/// <c>autoscale load</c> runs inside a node and dies with it. pbm chooses the request IDs before it starts, so it can always tell how to
/// resend them.
/// </summary>
internal sealed class LoadRun(IReadOnlyList<string> command)
{
    /// <summary>The command with its prefix.</summary>
    public IReadOnlyList<string> Command => command;

    /// <summary>The node's last count.</summary>
    public PbmFrames.Progress? Progress { get; set; }

    /// <summary>Null for any other command.</summary>
    public static LoadRun? Of(IReadOnlyList<string> words, PbmFrames.Command? definition) =>
        words is not ["autoscale", "load", ..]
            || definition?.Arguments.FirstOrDefault(each => each.Name is "prefix") is not { } prefix ? null
        : words.Intersect(prefix.Switches, StringComparer.Ordinal).Any() ? new LoadRun(words)
        : new LoadRun([.. words.Take(2), prefix.Switches[0], $"load-{Guid.NewGuid():N}"[..13], .. words.Skip(2)]);

    /// <summary>How far the load got, and the command that completes it. If the node failed, the command names another one.</summary>
    public string Advice(PbmConnection connection, bool hasNodeFailed)
    {
        var count = Progress is { } last ? $" after at least {last.Done} of {last.Total} answers" : "";
        return $"The load stopped{count}. Resend the same IDs, and each request still executes once:\n"
            + $"  {ResendLine.Of(connection, command, hasNodeFailed)}";
    }
}
