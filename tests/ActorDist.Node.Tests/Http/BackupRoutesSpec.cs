using System.Net;
using ActorDist.Cluster.Backups;
using ActorDist.Node.Capabilities.Backups;
using ActorDist.Node.Http;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace ActorDist.Node.Tests.Http;

public sealed class BackupRoutesSpec : IAsyncLifetime
{
    private readonly TemporaryDirectory _data = new();
    private readonly TextBackups _backups = new();
    private readonly HttpClient _http = new();
    private WebApplication _app = null!;

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        var builder = LoopbackServer.Create(kestrel => kestrel.ListenHttp(LoopbackServer.Free, LoopbackServer.Free));
        builder.Services.AddSingleton<IBackups>(_backups).AddSingleton(new BackupFolder(_data.Path)).AddSingleton<BackupJobs>();
        _app = builder.Build();
        _app.MapBackupRoutes();
        await _app.StartAsync(Cancel);
        _http.BaseAddress = new Uri($"{_app.Urls.First()}/v1/backups/");
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _app.DisposeAsync();
        _data.Dispose();
    }

    [Fact]
    public async Task A_backup_is_downloaded_and_its_name_is_then_a_conflict()
    {
        await SendAsync(HttpMethod.Post, "nightly/download", HttpStatusCode.NotFound);
        await SendAsync(HttpMethod.Put, "nightly", HttpStatusCode.Accepted);

        Assert.Equal("content", await SendAsync(HttpMethod.Post, "nightly/download", HttpStatusCode.OK));
        Assert.Contains("already exists", await SendAsync(HttpMethod.Put, "nightly", HttpStatusCode.Conflict), StringComparison.Ordinal);
        await SendAsync(HttpMethod.Get, "nightly.unfinished", HttpStatusCode.BadRequest);
    }

    [Fact]
    public async Task A_partial_backup_fails_both_requests_unless_it_is_accepted()
    {
        _backups.Missing = ["n3"];
        Assert.Contains("only n3", await SendAsync(HttpMethod.Put, "nightly", HttpStatusCode.Conflict), StringComparison.Ordinal);
        Assert.Contains("only n3", await SendAsync(HttpMethod.Post, "nightly/download", HttpStatusCode.Conflict), StringComparison.Ordinal);

        await SendAsync(HttpMethod.Put, "nightly?allow-partial=perhaps", HttpStatusCode.BadRequest);
        await SendAsync(HttpMethod.Put, "nightly?allow-partial=true", HttpStatusCode.Accepted);

        Assert.Equal("content", await SendAsync(HttpMethod.Post, "nightly/download", HttpStatusCode.OK));
    }

    private async Task<string> SendAsync(HttpMethod method, string path, HttpStatusCode expected)
    {
        using var request = new HttpRequestMessage(method, path);
        using var response = await _http.SendAsync(request, Cancel);
        var body = await response.Content.ReadAsStringAsync(Cancel);
        Assert.True(response.StatusCode == expected, $"{method} {path}: {response.StatusCode} {body}");
        return body;
    }
}
