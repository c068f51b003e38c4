// Starts two members with the dashboard, and waits until it shows a shard and a phi value. It runs on .NET 8.
using System.Text.RegularExpressions;
using ActorDist.Dashboard;
using Akka.Actor;
using Akka.Cluster;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Akka.Hosting;
using Akka.Remote.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(2));
Address seed = null;
await using var first = await StartAsync();
await using var second = await StartAsync();
first.Services.GetRequiredService<ActorRegistry>().Get<Cart>().Tell("apples");

using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
var url = $"{second.Urls.Single()}/dashboard/overview";
while (await http.GetStringAsync(url) is var overview && !(overview.Contains("\"entities\":1") && Regex.IsMatch(overview, "\"phi\":[0-9]")))
    await Task.Delay(200, deadline.Token);
Console.WriteLine($"The dashboard works on .NET {Environment.Version} with Akka.NET {typeof(ActorSystem).Assembly.GetName().Version}.");
await Task.WhenAll(first.StopAsync(), second.StopAsync());

async Task<WebApplication> StartAsync()
{
    var builder = WebApplication.CreateSlimBuilder(["--urls", "http://127.0.0.1:0"]);
    builder.Logging.SetMinimumLevel(LogLevel.Error);
    builder.Services.AddAkka("shop", akka => akka
        .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
        .WithRemoting("127.0.0.1", 0)
        .WithClustering()
        .AddClusterDashboard(new() { PbmPort = 0 })
        .WithShardRegion<Cart>("cart", _ => Props.Create<Cart>(), HashCodeMessageExtractor.Create(10, id => id as string), new ShardOptions()));
    var app = builder.Build();
    app.MapClusterDashboard();
    await app.StartAsync();
    var cluster = Cluster.Get(app.Services.GetRequiredService<ActorSystem>());
    await cluster.JoinAsync(seed ??= cluster.SelfAddress, deadline.Token);
    return app;
}

internal sealed class Cart : ReceiveActor;
