using System.CommandLine;
using System.Globalization;
using System.Net;
using ActorDist.Core;
using ActorDist.Harness.Commands;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Hosting;

namespace ActorDist.Lab.Cloud.Servers;

/// <summary><c>lab web-server</c>: the default program of a real server.</summary>
internal static class WebServerCommand
{
    public const string Name = "web-server";

    public const string PidHeader = "Server-Pid";

    private static readonly TimeSpan MaxHold = TimeSpan.FromMinutes(1);

    public static Command Create()
    {
        var port = BoundedOption.Number("--port", "The loopback port to listen on.", 8000, 1, ushort.MaxValue);
        return new Command(Name, "Run the web server of --real-servers. It answers with its ID and pid. /?hold=10s keeps a response open.")
        {
            port,
        }.WithAction((parsed, cancellation) => RunAsync(parsed.GetValue(port), cancellation));
    }

    private static async Task<int> RunAsync(int port, CancellationToken cancellation)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions { ApplicationName = "actordist-web-server" });
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, port));
        await using var app = builder.Build();
        app.Run(AnswerAsync);
        try
        {
            await app.StartAsync(cancellation);
        }
        catch (IOException e)
        {
            throw new ClusterException($"{e.Message} Choose another --port.", e);
        }

        Console.WriteLine($"web server at http://{NodeSpec.Loopback}:{port}/");
        await app.WaitForShutdownAsync(cancellation);
        return CommandAction.Done;
    }

    private static async Task AnswerAsync(HttpContext http)
    {
        var hold = TimeSpan.Zero;
        http.Response.ContentType = "text/plain";
        if (http.Request.Query.TryGetValue("hold", out var text)
            && (!DurationText.TryParse(text.ToString(), out hold) || hold < TimeSpan.Zero || hold > MaxHold))
        {
            http.Response.StatusCode = StatusCodes.Status400BadRequest;
            await http.Response.WriteAsync($"hold takes 0 to {DurationText.Format(MaxHold)}, such as 10s.\n", http.RequestAborted);
            return;
        }

        var pid = Environment.ProcessId.ToString(CultureInfo.InvariantCulture);
        var id = Environment.GetEnvironmentVariable(ServerProgram.IdVariable) ?? Name;
        http.Response.Headers[PidHeader] = pid;
        await http.Response.WriteAsync($"Hello from {id}, pid {pid}\n", http.RequestAborted);
        await Task.Delay(hold, http.RequestAborted);
    }
}
