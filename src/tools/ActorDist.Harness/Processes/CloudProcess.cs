using ActorDist.Harness.Cloud;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Processes;

/// <summary>The simulated cloud of a cluster as an operating-system process; its ledger is <c>data/cloud.db</c>.</summary>
/// <param name="folder">Its folder; made at the first start.</param>
/// <param name="spec">Where it listens.</param>
internal sealed class CloudProcess(string folder, CloudSpec spec) : OwnedProcess(folder, CloudSpec.Name)
{
    private static readonly string Executable = Installation.Current.Lab;
    private static readonly TimeSpan StartTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Where it listens.</summary>
    public CloudSpec Spec => spec;

    /// <summary>Its HTTP routes.</summary>
    public CloudClient Client { get; } = new(spec.Http);

    private string Ledger => Path.Combine(DataFolder, "cloud.db");

    /// <summary>Ends the cloud if it is running, and any real servers that it left behind.</summary>
    public async Task EndWithServersAsync(TimeSpan timeout, CancellationToken cancellation)
    {
        await EndAsync(timeout, cancellation);
        if (spec.Servers is not null)
            await new ServerPidFiles(Ledger).KillAllAsync(cancellation);
    }

    /// <summary>Starts the cloud with its existing ledger and waits until it answers.</summary>
    /// <exception cref="ClusterException">It runs already, ended, or did not answer in time.</exception>
    public async Task StartAsync(CancellationToken cancellation)
    {
        Directory.CreateDirectory(DataFolder);
        Launch(
            Executable,
            [
                "cloud", "--host", spec.Host, "--port", spec.Port.ToString(), "--ledger", Ledger, "--build-time", spec.BuildTime,
                .. spec.Servers?.Arguments() ?? [],
            ],
            spec.Servers is { } servers ? [spec.Port, servers.BalancerPort] : [spec.Port]);
        var answers = await Polling.UntilAsync(
            async token => State == NodeState.Ended || await Client.AnswersAsync(token), StartTimeout, TimeSpan.FromMilliseconds(50), cancellation);
        if (!answers || State == NodeState.Ended)
        {
            throw new ClusterException($"The cloud does not answer. Its log is {ConsoleLog} and ends with:{Environment.NewLine}"
                + string.Join(Environment.NewLine, LogTail(5).Select(line => "  " + line)));
        }
    }
}
