using Akka.Hosting;
using PlainAkka;

if (args.Length == 0 || !int.TryParse(args[0], out var node) || node < 1)
{
    Console.Error.WriteLine("Usage: PlainAkka 1|2|3 [--http-port 7101] [--akka-ports 7201,7202,7203]");
    return 2;
}

var builder = WebApplication.CreateBuilder(args[1..]);
var httpPort = builder.Configuration.GetValue("http-port", 7100 + node);
var akkaPorts = builder.Configuration.GetValue("akka-ports", "7201,7202,7203").Split(',').Select(int.Parse).ToArray();
if (akkaPorts.Length < Math.Max(3, node))
{
    Console.Error.WriteLine($"--akka-ports requires {Math.Max(3, node)} ports, one for each node.");
    return 2;
}

builder.Logging.AddSimpleConsole(console => console.SingleLine = true).AddFilter("Microsoft.AspNetCore", LogLevel.Warning);
builder.Services.AddAkka(NodeSetup.SystemName, akka => akka
    .ConfigureLoggers(loggers => loggers.ClearLoggers().AddLoggerFactory())
    .WithNode(node, akkaPorts));

var app = builder.Build();
app.MapRoutes();
await app.RunAsync($"http://127.0.0.1:{httpPort}");

// Akka.Hosting sets an exit code if the cluster has downed this node.
return Environment.ExitCode;
