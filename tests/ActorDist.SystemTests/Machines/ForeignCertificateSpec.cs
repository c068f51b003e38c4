using Xunit;

namespace ActorDist.SystemTests.Machines;

/// <summary>With two replicas, every write needs the vote of the restarted n2.</summary>
[FullTier]
public sealed class ForeignCertificateSpec : MachinesTest
{
    private const string Init = "actordist init --node n1=node1.example --node n2=node2.example";

    private static readonly string[] NoDowning =
    [
        "--set", "akka.cluster.failure-detector.acceptable-heartbeat-pause=1h", "--set", "actordist.takeover.evidence=off",
    ];

    [Fact]
    public async Task A_restarted_replica_votes_only_with_a_certificate_of_the_cluster()
    {
        await DoAsync(MachineNetwork.Desk, [Init, $"{Init} --folder foreign", "cp -R actordist-cluster own"]);
        var machines = Prepare("n1", "n2");
        foreach (var machine in machines)
            machine.Start(NoDowning);
        await ReadyAsync(machines);

        // n2 trusts both authorities, so only n1 has a reason to refuse.
        await DoAsync(MachineNetwork.Desk, ["cat foreign/n2/authority.pem >> actordist-cluster/n2/authority.pem"]);
        await RestartWithCertificateAsync(machines[1], "foreign");
        await LoggedAsync(machines[0], "its certificate");
        Assert.Contains("503", await WriteAsync(), StringComparison.Ordinal);

        await RestartWithCertificateAsync(machines[1], "own");
        await Eventually.HoldsAsync(async () => (await WriteAsync()).Contains("status 20", StringComparison.Ordinal), "a write succeeds");
    }

    private Task<string> WriteAsync() =>
        TryCurlAsync("n1", "/v1/registers/key", "--max-time", "30", "-X", "PUT", "-d", "value", "--write-out", "status %{http_code}");

    private async Task RestartWithCertificateAsync(Machine machine, string folder)
    {
        await machine.KillAsync(Cancel);
        await DoAsync(MachineNetwork.Desk, [$"cp {folder}/n2/node.key {folder}/n2/node.pem actordist-cluster/n2/"]);
        machine.Start(NoDowning);
    }
}
