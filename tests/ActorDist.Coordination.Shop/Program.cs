// An application that embeds the registers and the lease. It answers each line of its input with one line, and stops at the input's end.
// Arguments: NAME FOLDER PORT SEED_PORT...
using System.Globalization;
using ActorDist.Cluster.Hosting;
using ActorDist.Coordination;
using ActorDist.Coordination.Shop;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.Hosting;

// The tests stop every member themselves, so a busy machine must not remove one.
const string Hocon = """
    akka.remote.use-passive-connections = off
    akka.cluster {
      downing-provider-class = ""
      gossip-interval = 200ms
      leader-actions-interval = 200ms
      seed-node-timeout = 2s
      singleton.hand-over-retry-interval = 200ms
    }
    """;

// Akka logs to the standard output, which carries the answers.
var answers = Console.Out;
Console.SetOut(Console.Error);

string[] seeds = [.. args[3..].Select(port => $"akka.tcp://shop@127.0.0.1:{port}")];
var lease = new EmbeddedLeaseOption { HeartbeatTimeout = TimeSpan.FromSeconds(10) };
var builder = Host.CreateEmptyApplicationBuilder(settings: null);
builder.Services.AddActorDist(args[0], folder: args[1], replicas: seeds.Length);
builder.Services.AddAkka("shop", (akka, services) => akka
    .WithActorDistLease(lease)
    .WithRemoting("127.0.0.1", int.Parse(args[2], CultureInfo.InvariantCulture))
    .WithClustering(new ClusterOptions { SeedNodes = seeds })
    .WithSingleton<Billing>(
        "billing",
        Props.Create<Billing>(),
        new ClusterSingletonOptions { LeaseImplementation = lease, LeaseRetryInterval = TimeSpan.FromSeconds(1) })
    .AddHocon(Hocon, HoconAddMode.Prepend)
    .AddActorDist(services));
using var host = builder.Build();
await host.StartAsync();
await host.WaitForActorDistAsync();

var commands = new Commands(host.Services);
while (await Console.In.ReadLineAsync() is { } line)
    await answers.WriteLineAsync(await commands.AnswerAsync(line));
await host.StopAsync();
