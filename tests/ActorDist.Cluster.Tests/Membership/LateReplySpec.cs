using ActorDist.Cluster.Membership;
using Akka.Actor;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Xunit;

namespace ActorDist.Cluster.Tests.Membership;

public sealed class LateReplySpec
{
    private const string Settings = """
        akka.actor.provider = cluster
        akka.loglevel = OFF
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0 }
        """;

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task A_reply_to_the_previous_process_answers_no_request()
    {
        List<string> replyPaths = [];

        await RunProcessAsync(replyPaths);

        Assert.Equal("current", Assert.Single((await RunProcessAsync(replyPaths)).Distinct(StringComparer.Ordinal)));
    }

    /// <summary>Sends requests, and returns their answers. The replies for the paths of earlier processes arrive first.</summary>
    private static async Task<string[]> RunProcessAsync(List<string> replyPaths)
    {
        var cancellation = TestContext.Current.CancellationToken;
        using var host = new HostBuilder().ConfigureServices(services => services.AddAkka(
            "test", akka => akka.AddHocon(Settings, HoconAddMode.Prepend).AddNodeDirectory(new NodeDirectory()))).Build();
        await host.StartAsync(cancellation);
        var system = (ExtendedActorSystem)host.Services.GetRequiredService<ActorSystem>();
        var earlier = replyPaths.Count;
        var requests = Enumerable.Range(0, 100).Select(_ => system.DeadLetters.Ask<string>(Request, Timeout, cancellation)).ToList();
        foreach (var (index, path) in replyPaths.Index())
            system.Provider.ResolveActorRef(path).Tell(index < earlier ? "late" : "current");
        var answers = await Task.WhenAll(requests);
        await host.StopAsync(cancellation);
        return answers;

        object Request(IActorRef replyTo)
        {
            replyPaths.Add(replyTo.Path.ToSerializationFormat());
            return "request";
        }
    }
}
