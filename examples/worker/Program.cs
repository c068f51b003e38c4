// A console worker that reports to the dashboard and serves pbm. It runs on .NET 8, without the ASP.NET Core runtime.
using ActorDist.Dashboard;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

var builder = Host.CreateApplicationBuilder();
builder.Services.AddAkka("shop", akka => akka
    .WithRemoting("127.0.0.1", 0)
    .WithClustering()
    .AddClusterReporter(new() { PbmPort = 0 }));

using var host = builder.Build();
await host.StartAsync();
var system = host.Services.GetRequiredService<ActorSystem>();
Console.WriteLine($"The worker serves pbm on {ClusterDashboard.Find(system)!.PbmEndPoint}.");
await host.StopAsync();
