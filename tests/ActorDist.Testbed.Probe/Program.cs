using ActorDist.Faults;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Hosting;
using Microsoft.Extensions.Hosting;

// An application for the tests of process nodes. It reads appsettings.json, app.conf and its environment.
var builder = Host.CreateApplicationBuilder(args);
var settings = builder.Configuration;
Console.WriteLine(settings["Greeting"]);
var hocon = ConfigurationFactory.ParseString($"akka.remote.dot-netty.tcp.port = {settings["Probe:Port"]}")
    .WithFallback(await File.ReadAllTextAsync("app.conf"));
var seed = Address.Parse(settings["Probe:Seed"] ?? throw new InvalidOperationException("Probe:Seed is not set."));
if (settings["HoconOnly"] is not null)
{
    var plain = ActorSystem.Create("probe", hocon);
    Cluster.Get(plain).Join(seed);
    await plain.WhenTerminated;
    return;
}

builder.Services.AddAkka("probe", akka => akka
    .WithActorRefProvider(ProviderSelection.Cluster.Instance)
    .AddHocon(hocon, HoconAddMode.Prepend)
    .WithActors((system, _) =>
    {
        // Start-up finishes only when min-nr-of-members nodes have joined.
        var up = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        Cluster.Get(system).RegisterOnMemberUp(() => up.TrySetResult());
        Cluster.Get(system).Join(seed);
        return up.Task;
    })
    .AddFaults());
await builder.Build().RunAsync();
