using ActorDist.Client;
using Xunit;

namespace ActorDist.SystemTests.Clients;

public sealed class RetryPolicyTests
{
    private static readonly Uri First = new("http://127.0.0.1:1");
    private static readonly Uri Second = new("http://127.0.0.1:2");

    [Theory]
    [InlineData(nameof(Repetition.Asks), true, false)]
    [InlineData(nameof(Repetition.Named), true, true)]
    [InlineData(nameof(Repetition.Harmless), true, true)]
    [InlineData(nameof(Repetition.Never), false, true)]
    public void An_unknown_outcome_is_retried_unless_it_could_apply_twice(string repetition, bool isRetried, bool mayBeDone)
    {
        var policy = Create(Enum.Parse<Repetition>(repetition));

        Assert.Equal(isRetried, Fail(policy, First, Failure.Unknown) is not null);
        Assert.Equal(mayBeDone, policy.MayBeDone);
    }

    [Fact]
    public void A_permanent_failure_ends_the_call_and_does_not_hide_an_earlier_unknown()
    {
        var policy = Create(Repetition.Named);
        Fail(policy, First, Failure.Unknown);

        Assert.Null(Fail(policy, Second, Failure.Permanent));
        Assert.True(policy.MayBeDone);
    }

    [Fact]
    public void An_unusable_address_is_tried_once()
    {
        var policy = Create(Repetition.Never);

        Assert.Equal(Second, Fail(policy, First, Failure.UnusableAddress)?.Node);
        Assert.Equal(Second, Fail(policy, Second, Failure.Transient)?.Node);
        Assert.Equal(Second, Fail(policy, Second, Failure.Transient)?.Node);
        Assert.Null(Fail(policy, Second, Failure.UnusableAddress));
    }

    [Theory]
    [InlineData(0.2, 25)]
    [InlineData(1, 25)]
    [InlineData(30, 1025)]
    public void A_one_second_retry_after_is_honoured_only_if_it_fits_the_retry_timeout(double patienceSeconds, int shortestPauseMs)
    {
        var policy = Create(Repetition.Named, patienceSeconds);

        var retry = policy.After(First, Failure.Transient, retryAfter: TimeSpan.FromSeconds(1), TimeSpan.Zero, [First], _ => false);

        Assert.NotNull(retry);
        Assert.InRange(retry.Pause.TotalMilliseconds, shortestPauseMs, shortestPauseMs + 25);
    }

    [Fact]
    public void Zero_retry_time_tries_once() => Assert.Null(Fail(Create(Repetition.Asks, patienceSeconds: 0), First, Failure.Transient));

    private static RetryPolicy Create(Repetition repetition, double patienceSeconds = 30) =>
        new(repetition, TimeSpan.FromSeconds(patienceSeconds), new Random(1));

    private static RetryPolicy.Retry? Fail(RetryPolicy policy, Uri node, Failure failure) =>
        policy.After(node, failure, retryAfter: null, TimeSpan.Zero, [First, Second], isAvoided: _ => false);
}
