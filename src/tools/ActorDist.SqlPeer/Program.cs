using System.Net;
using ActorDist.SqlPeer;
using Akka.Hosting;

var builder = WebApplication.CreateSlimBuilder();
var settings = new PeerSettings(builder.Configuration);
builder.Logging.SetMinimumLevel(LogLevel.Warning);

// While this logger is enabled at any level, ASP.NET Core creates an Activity and a log scope for each request.
builder.Logging.AddFilter("Microsoft.AspNetCore.Hosting.Diagnostics", LogLevel.None);
builder.WebHost.UseKestrelHttpsConfiguration().ConfigureKestrel(kestrel =>
    kestrel.Listen(IPAddress.Loopback, settings.HttpPort, listener => listener.UseHttps(settings.Certificate)));
builder.Services.AddAkka(NodeSetup.SystemName, akka => akka.WithNode(settings));

var app = builder.Build();
app.NameCluster();
app.RequireToken(settings.Token);
app.MapRoutes();
await app.RunAsync();
