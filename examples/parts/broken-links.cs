// Package: ActorDist.Testbed
using ActorDist.Faults;
using ActorDist.Testbed;
using Akka.Actor;
using Akka.Hosting;
using Akka.Remote.Hosting;

// Your application's set-up, three times in this process.
await using var cluster = await TestedCluster.StartAsync(3, (services, node) => services.AddAkka("shop", akka => akka
    .WithRemoting("127.0.0.1", node.Port)
    .AddFaults()
    .WithActors((system, _) => system.ActorOf(Props.Create(() => new Counter()), "counter"))));

// Clients record their requests and replies.
var counts = new Recording<string, int>();
var counter = ((HostedNode)cluster["n2"]).System.ActorSelection($"{cluster["n1"].Address}/user/counter");
await counts.TryAsync("counter", "next", () => counter.Ask<int>("next", TimeSpan.FromSeconds(5)));
await cluster.PartitionAsync("n1");
await counts.TryAsync("counter", "next", () => counter.Ask<int>("next", TimeSpan.FromSeconds(1)));
await cluster.HealAsync();
await counts.TryAsync("counter", "next", () => counter.Ask<int>("next", TimeSpan.FromSeconds(5)));

// Check the history against a model: here, a counter that adds one each time.
counts.Judge(0, (count, asked) => (count + 1, count + 1)).MustHold();
Console.WriteLine($"{counts.Answered} of {counts.Operations.Count} answered, {cluster.Lost} frames lost");

internal sealed class Counter : ReceiveActor
{
    public Counter()
    {
        var count = 0;
        Receive<string>(_ => Sender.Tell(++count));
    }
}
