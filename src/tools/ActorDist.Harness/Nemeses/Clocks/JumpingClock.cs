using System.Diagnostics;
using ActorDist.Harness.Links;

namespace ActorDist.Harness.Nemeses.Clocks;

/// <summary>Makes a running node's hybrid clock skew alternate between +30 s and -30 s.</summary>
internal sealed class JumpingClock(string name) : WrongClock(name, Jumps[0])
{
    private static readonly string[] Jumps = ["30s", "-30s"];
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1.5);
    private readonly string _name = name;
    private readonly Stopwatch _since = Stopwatch.StartNew();
    private int _jumps = 1;

    /// <inheritdoc/>
    public override async Task<string?> KeepUpAsync(FaultyCluster cluster, CancellationToken cancellation)
    {
        if (_since.Elapsed < Interval)
            return null;
        var told = await new NodeSwitch(cluster.Node(_name)).SkewAsync(Jumps[_jumps % Jumps.Length], cancellation);
        _since.Restart();
        return _jumps++ == 1 ? Says(told.ClockSkew) : null;
    }
}
