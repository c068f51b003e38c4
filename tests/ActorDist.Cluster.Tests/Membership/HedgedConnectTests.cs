using ActorDist.Cluster.Remoting;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class HedgedConnectTests
{
    private readonly TaskCompletionSource<string> _stalled = new(), _closed = new();
    private int _attempts;

    [Fact]
    public async Task A_later_attempt_overtakes_a_stalled_one_whose_connection_is_then_closed()
    {
        var failed = Task.FromException<string>(new IOException("no such host"));
        Assert.Equal("third", await OpenAsync(TimeSpan.FromMilliseconds(1), _stalled.Task, failed, Task.FromResult("third")));

        _stalled.SetResult("first");

        Assert.Equal("first", await BoundedAsync(_closed.Task));
        Assert.Equal(3, _attempts);
    }

    [Fact]
    public async Task The_error_of_the_original_attempt_is_reported_without_waiting_for_the_interval()
    {
        var opening = OpenAsync(TimeSpan.FromHours(1), _stalled.Task);

        _stalled.SetException(new IOException("refused"));

        await Assert.ThrowsAsync<IOException>(() => opening);
        Assert.Equal(1, _attempts);
    }

    [Fact]
    public async Task No_attempt_is_added_after_a_shutdown()
    {
        var opening = HedgedConnect.OpenAsync(
            () => _attempts++ == 0 ? _stalled.Task : Task.FromResult("added"), _closed.SetResult, TimeSpan.Zero, new(canceled: true));

        _stalled.SetResult("original");

        Assert.Equal("original", await BoundedAsync(opening));
    }

    private static Task<string> BoundedAsync(Task<string> task) =>
        task.WaitAsync(TimeSpan.FromSeconds(30), TestContext.Current.CancellationToken);

    private Task<string> OpenAsync(TimeSpan interval, params Task<string>[] attempts) =>
        BoundedAsync(HedgedConnect.OpenAsync(() => attempts[_attempts++], _closed.SetResult, interval, CancellationToken.None));
}
