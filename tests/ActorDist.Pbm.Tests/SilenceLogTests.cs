using ActorDist.Management.AkkaBindings;
using ActorDist.Management.Overview.Gossip;
using Akka.Actor;
using Akka.Remote;
using Xunit;

namespace ActorDist.Pbm.Tests;

public sealed class SilenceLogTests
{
    private readonly SilenceLog _log = new(threshold: 8);

    [Fact]
    public void One_look_after_the_threshold_gives_the_whole_rise()
    {
        _log.Observe("n2", heartbeat: 1, silentMs: 60_000, now: 100_000, PhiAfter);

        var silence = Assert.Single(_log.All);
        Assert.Equal((40_000, 100_000), (silence.Since, silence.Until));
        Assert.Equal([new(3050, 0.5), new(3100, 1), new(3200, 2), new(3400, 4), new(3800, 8)], silence.Curve.TakeLast(5));
    }

    [Fact]
    public void A_silence_grows_in_place_and_outlasts_later_late_heartbeats()
    {
        _log.Observe("n2", heartbeat: 1, silentMs: 3200, now: 13_200, PhiAfter);
        Assert.Equal(new PhiPoint(3200, 2), _log.All[0].Curve[^1]);
        _log.Observe("n2", heartbeat: 1, silentMs: 5000, now: 15_003, PhiAfter);
        for (var heartbeat = 2; heartbeat < 100; heartbeat++)
            _log.Observe("n2", heartbeat, silentMs: 2500, now: heartbeat * 10_000, PhiAfter);

        Assert.Equal([(10_000L, 8.0), (987_500L, 0.0)], _log.All.Select(silence => (silence.Since, silence.Curve[^1].Phi)));
    }

    [Fact]
    public void The_curve_passes_the_threshold_when_the_detector_of_Akka_does()
    {
        long? frozenTime = null;
        var second = TimeSpan.FromSeconds(1);
        var detectors = new DefaultFailureDetectorRegistry<Address>(() => new PhiAccrualFailureDetector(
            8, 100, second / 10, 3 * second, second, () => frozenTime ?? FailureDetector.DefaultClock()));
        detectors.Heartbeat(Address.AllSystems);
        var detector = PhiAccess.Freeze(detectors, Address.AllSystems, lateMs: -1)!;

        _log.Observe("n2", detector.LastHeartbeat, silentMs: 60_000, now: 100_000, detector.PhiAfter);

        frozenTime = detector.LastHeartbeat + _log.All[0].Curve[^1].SilentMs;
        Assert.False(detectors.IsAvailable(Address.AllSystems));
        frozenTime--;
        Assert.True(detectors.IsAvailable(Address.AllSystems));
    }

    private static double PhiAfter(long silentMs) => Math.Max(0, silentMs - 3000) / 100.0;
}
