using System.Net;
using System.Security.Cryptography.X509Certificates;
using System.Text;
using ActorDist.Course.Experiments.Overload;
using ActorDist.Testbed.Processes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace ActorDist.Lab.Tests.Experiments;

public sealed class LoadConnectionSpec : IDisposable
{
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(60), Never = TimeSpan.FromHours(1);

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory();

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Each_request_gets_its_own_answer_although_the_answers_overlap_and_exceed_the_first_window()
    {
        var (padding, arrived, all) = (new string('x', 2000), 0, new TaskCompletionSource());
        await using var server = await StartAsync(async http =>
        {
            await http.Response.WriteAsync($"{http.Request.Path}{padding}", Cancel);
            if (Interlocked.Increment(ref arrived) == 90)
                all.SetResult();
            await all.Task;
            await http.Request.Body.CopyToAsync(http.Response.Body, Cancel);
        });
        using var connection = new LoadConnection(new Uri(server.Urls.Single()));

        var answers = await Task.WhenAll(Enumerable.Range(0, 90).Select(i => connection.PutAsync($"/{i}", $"[{i}]", Deadline)));

        Assert.All(answers, (answer, i) => Assert.Equal($"/{i}{padding}[{i}]", Encoding.UTF8.GetString(answer!)));
    }

    [Fact]
    public async Task The_server_learns_of_a_timeout_and_an_aborted_answer_is_no_answer()
    {
        var left = new TaskCompletionSource();
        await using var server = await StartAsync(async http =>
        {
            await http.Response.WriteAsync("partial", Cancel);
            if (http.Request.Path == "/abort")
                http.Abort();
            await Task.Delay(Never, http.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (http.Request.Path == "/slow")
                left.SetResult();
        });
        using var connection = new LoadConnection(new Uri(server.Urls.Single()));

        Assert.Null(await connection.PutAsync("/abort", "{}", Never).WaitAsync(Deadline, Cancel));
        Assert.Null(await connection.PutAsync("/slow", "{}", TimeSpan.FromSeconds(1)));
        await left.Task.WaitAsync(Deadline, Cancel);
    }

    private async Task<WebApplication> StartAsync(RequestDelegate serve)
    {
        var files = LabCredentials.Write(_folder.FullName, "n1", "127.0.0.1");
        var certificate = TlsCertificates.Usable(X509Certificate2.CreateFromPemFile(files.Certificate, files.Key));
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0, listen => listen.UseHttps(certificate)));
        var server = builder.Build();
        server.Run(serve);
        await server.StartAsync(Cancel);
        return server;
    }
}
