using ActorDist.Bench.Registers.Nodes;
using ActorDist.Coordination;
using ActorDist.Testbed.Processes;
using Akka.Actor;
using Akka.Coordination;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.SystemTests.Transport;

/// <summary>The client's lease against real nodes with TLS and a token. The simulator has no TLS.</summary>
[FullTier]
public sealed class LeaseOverTlsSpec : IAsyncLifetime
{
    private readonly NodeSystem _cluster = new("production", [NodeSystem.BearsPauses]);
    private readonly List<ActorSystem> _applications = [];
    private LabCredentials.Files _files = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        await _cluster.StartAsync(new Progress<string>(), Cancel);
        _files = LabCredentials.Write(_cluster.Home.Folder, "application", NodeSpec.Loopback);
    }

    public async ValueTask DisposeAsync()
    {
        await Task.WhenAll(_applications.Select(application => application.Terminate()));
        await _cluster.DisposeAsync();
    }

    [Fact]
    public async Task Should_keep_the_lease_exclusive_and_hand_it_over_after_the_granting_node_is_killed()
    {
        var (first, second) = (LeaseOf(_files.Tokens, _files.Authority), LeaseOf(_files.Tokens, _files.Authority));
        Assert.True(await first.Acquire());

        await _cluster.Home.Node("n1").KillAsync(Cancel);

        Assert.False(await second.Acquire());
        Assert.True(first.CheckLease());
        Assert.True(await first.Release());
        Assert.True(await second.Acquire());
        Assert.True(second.FencingToken > first.FencingToken);
    }

    [Fact]
    public async Task Should_name_a_wrong_token_or_an_unknown_CA()
    {
        var wrongToken = Path.Combine(_cluster.Home.Folder, "wrong-token");
        await File.WriteAllTextAsync(wrongToken, "not-the-secret", Cancel);

        var rejected = await Assert.ThrowsAnyAsync<LeaseException>(LeaseOf(wrongToken, _files.Authority).Acquire);
        var untrusted = await Assert.ThrowsAnyAsync<LeaseException>(LeaseOf(_files.Tokens, authority: null).Acquire);

        Assert.Contains("token", rejected.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("not-the-secret", $"{rejected}", StringComparison.Ordinal);
        Assert.Contains("certificate", untrusted.Message, StringComparison.Ordinal);
    }

    private ActorDistLease LeaseOf(string tokenFile, string? authority)
    {
        var options = new ActorDistLeaseOption
        {
            Nodes = [.. _cluster.Members.Select(_cluster.HttpOf)],
            TokenFile = tokenFile,
            Authority = authority,
            LeaseOperationTimeout = TimeSpan.FromSeconds(15),
        };
        var config = new AkkaConfigurationBuilder(new ServiceCollection(), "app").WithActorDistLease(options).Configuration.Value;
        _applications.Add(ActorSystem.Create("app", config));
        return (ActorDistLease)LeaseProvider.Get(_applications[^1]).GetLease("billing", options.ConfigPath, "owner");
    }
}
