using ActorDist.Lab.Demo;
using Xunit;

namespace ActorDist.Lab.Tests.Demo;

public sealed class BurstTimingTests
{
    private const int Attempts = 29;

    [Theory]
    [InlineData(5, 0.1)]
    [InlineData(200, 0.1)]
    [InlineData(10, 30)]
    [InlineData(10, 100)]
    [InlineData(40, 300)]
    public void A_pause_catches_an_applied_request_however_slowly_it_acts(double requestMs, double pauseMs)
    {
        var missed = Enumerable.Range(1, 200).Where(seed => !Catches(new Random(seed), requestMs, pauseMs));

        Assert.Empty(missed);
    }

    /// <summary>A request is applied but not recorded in the last third of its time. The first one runs on cold code.</summary>
    private static bool Catches(Random random, double requestMs, double pauseMs)
    {
        TimeSpan About(double ms) => TimeSpan.FromMilliseconds(ms * (0.75 + (random.NextDouble() / 2)));

        var timing = new BurstTiming(About(3 * requestMs));
        for (var attempt = 0; attempt < Attempts; attempt++)
        {
            var acting = About(pauseMs);
            var stopped = timing.PauseAt + acting;
            var progress = Enumerable.Range(0, BurstTiming.Requests).Select(i => (stopped - timing.SendAt(i)) / About(requestMs)).ToList();
            if (progress.Exists(share => share is > 2.0 / 3 and < 1))
                return true;

            timing = timing.AfterMiss(progress.Count(share => share > 2.0 / 3), acting + About(pauseMs / 3));
        }

        return false;
    }
}
