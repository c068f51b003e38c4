using ActorDist.Testbed.Processes;
using ActorDist.Verification.Histories;

namespace ActorDist.Bench.Registers;

/// <summary>Waits until a member can acknowledge a write and read it back.</summary>
internal static class FirstWrite
{
    private const string Key = "first-write";
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(60);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    /// <exception cref="ClusterException">The wait timed out. The message includes the last error.</exception>
    public static async Task WaitAsync(string member, IRegisterEndpoint endpoint, string log, CancellationToken cancellation)
    {
        var last = "no answer";
        var done = await Polling.UntilAsync(
            async token =>
            {
                var write = await endpoint.PutAsync(Key, new byte[] { 1 }, token);
                var read = write.Outcome == OperationOutcome.Ok ? await endpoint.GetAsync(Key, stale: false, token) : write;
                last = read.Error ?? "the register is absent after it was written";
                return read.Value is { Length: 1 };
            },
            Timeout,
            Interval,
            cancellation);
        if (!done)
        {
            throw new ClusterException(
                $"{member} acknowledged no write within {Timeout.TotalSeconds:0} s. Last error: {last}. Log: {log}");
        }
    }
}
