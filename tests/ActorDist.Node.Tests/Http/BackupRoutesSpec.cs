using System.Net;
using System.Security.Cryptography;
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

    [Fact]
    public async Task A_backup_is_listed_until_it_is_deleted_with_the_hash_of_its_copy()
    {
        await SendAsync(HttpMethod.Put, "nightly", HttpStatusCode.Accepted);
        foreach (var query in (string[])["sha256=", "sha-256=00", "checksum=00"])
            await SendAsync(HttpMethod.Delete, $"nightly?{query}", HttpStatusCode.BadRequest);
        await SendAsync(HttpMethod.Delete, $"nightly?sha256={new string('0', 64)}", HttpStatusCode.Conflict);
        var listed = await SendAsync(HttpMethod.Get, "/v1/backups", HttpStatusCode.OK);
        Assert.Contains("\"name\":\"nightly\",\"bytes\":7", listed, StringComparison.Ordinal);

        await SendAsync(HttpMethod.Delete, $"nightly?sha256={Convert.ToHexString(SHA256.HashData("content"u8))}", HttpStatusCode.NoContent);

        Assert.Equal("""{"backups":[]}""", await SendAsync(HttpMethod.Get, "/v1/backups", HttpStatusCode.OK));
        await SendAsync(HttpMethod.Get, "nightly", HttpStatusCode.NotFound);
        await SendAsync(HttpMethod.Delete, "nightly", HttpStatusCode.NotFound);
    }

    [Fact]
    public async Task Only_the_leftover_of_a_crash_is_deleted_at_a_start()
    {
        await SendAsync(HttpMethod.Put, "nightly", HttpStatusCode.Accepted);
        var folder = new BackupFolder(_data.Path);
        await File.WriteAllTextAsync(folder.PathOf("weekly") + BackupFolder.Unfinished, "half", Cancel);
        Assert.Equal("nightly", Assert.Single(folder.List()).Name);

        folder.DeleteUnfinished();

        Assert.Equal([folder.PathOf("nightly")], Directory.GetFiles(_data.Path, "*", SearchOption.AllDirectories));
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
