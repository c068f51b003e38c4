using ActorDist.Bench.Registers;
using ActorDist.Bench.Registers.Loads;

namespace ActorDist.Bench.Autoscale.Scaling;

/// <summary>The CPU time that an operation costs the busiest member. With a machine for each member, that one limits the throughput.</summary>
internal sealed class BusiestMember(IReadOnlyList<ISystemMember> members)
{
    private const int IdleSamples = 4;
    private static readonly TimeSpan IdleWindow = TimeSpan.FromSeconds(2);

    private double _idleShare = 1;

    /// <summary>Takes the quietest member in the quietest sample, so that deferred work counts as little as possible as idle cost.</summary>
    public async Task MeasureIdleAsync(CancellationToken cancellation)
    {
        for (var i = 0; i < IdleSamples; i++)
        {
            var spent = MemberCpu.FromNow(members);
            await Task.Delay(IdleWindow, cancellation);
            _idleShare = Math.Min(_idleShare, spent().Min() / IdleWindow);
        }
    }

    /// <summary>Leaves out the idle cost. Returns null for a window without operations.</summary>
    public double? MicrosPerOperation(LoadMeter meter, TimeSpan window) =>
        meter.InWindow == 0 ? null : (meter.MemberCpu.Max() - (_idleShare * window)).TotalMicroseconds / meter.InWindow;
}
