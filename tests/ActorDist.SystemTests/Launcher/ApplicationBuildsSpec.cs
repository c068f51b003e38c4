using System.Text.Json.Nodes;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>Which code an application's nodes run, and what they keep, across edits, kills and restarts.</summary>
[FullTier]
public sealed class ApplicationBuildsSpec : IAsyncDisposable
{
    private const string NoSuspicion = "--set akka.cluster.failure-detector.acceptable-heartbeat-pause=10m";

    private const string ProjectXml = """
        <Import Project="../shared/Linked.props" />
        <Import Project="../shared/Settings.props" />
        <ItemGroup><ProjectReference Include="../Messages/Messages.csproj" /></ItemGroup>
        """;

    private const string Program = """
        using System.Collections.Concurrent;
        using Akka.Actor;
        using Akka.Cluster.Hosting;
        using Akka.Hosting;
        using Akka.Remote.Hosting;

        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddAkka("shop", akka => akka.WithRemoting("127.0.0.1", 0).WithClustering()
            .WithActors((system, _) => system.ActorOf(Props.Create<Job>(), "job")));
        var app = builder.Build();
        string[] files = [Path.Combine(app.Environment.ContentRootPath, "orders.db"), Path.Combine(AppContext.BaseDirectory, "orders.db")];
        app.MapPut("/orders/{id}", (string id) => Array.ForEach(files, file => File.AppendAllText(file, id)));
        app.MapGet("/orders", () => string.Join(' ', files.Select(file => File.Exists(file) ? File.ReadAllText(file) : "none")));
        app.MapGet("/price", () => Price.Now);

        var notes = new ConcurrentDictionary<string, string>();
        app.MapPut("/notes/{id}", (string id) => notes[id] = id);
        app.MapGet("/notes/{id}", (string id) => notes.GetValueOrDefault(id, "nothing"));
        app.MapPut("/only-note/{id}", (string id) => { notes.Clear(); return notes[id] = id; });
        app.Run();

        sealed class Job : UntypedActor
        {
            protected override void PreStart() =>
                Context.System.Scheduler.ScheduleTellOnce(TimeSpan.FromMilliseconds(100), Self, "work", Self);

            protected override void OnReceive(object message) => _ = 100 / Price.Now;
        }
        """;

    private readonly Presenter _user = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _user.DisposeAsync();
    }

    [Fact]
    public async Task A_node_keeps_its_files_and_its_build_and_a_bad_build_is_stopped_and_undone()
    {
        using var app = await CreateAsync();
        await _user.TypeAsync($"cluster.sh up 2 --free-ports {NoSuspicion} --app", app.Folder);
        await CallAsync(HttpMethod.Put, "n2", "orders/7");
        Assert.Contains("only one build", (await _user.TryAsync("cluster.sh restart --previous")).Error, StringComparison.Ordinal);

        SetPrice(app, 2);
        Assert.Equal(["n1", "n2"], await OldCodeAsync());
        await _user.TypeAsync("cluster.sh restart n1");
        await _user.TypeAsync("cluster.sh stop n2");
        await _user.TypeAsync("cluster.sh start n2");
        Assert.Equal(["2", "1"], await PricesAsync());
        Assert.Equal(["n2"], await OldCodeAsync());

        SetPrice(app, 0);
        var stopped = await _user.TryAsync("cluster.sh restart");
        Assert.Equal(1, stopped.ExitCode);
        Assert.Contains("DivideByZeroException", stopped.Error, StringComparison.Ordinal);
        Assert.Contains("restart --previous", stopped.Error, StringComparison.Ordinal);
        Assert.Equal(["2", "0"], await PricesAsync());
        Assert.Equal(1, (await _user.TryAsync("cluster.sh restart")).ExitCode);
        Assert.Equal(["2", "0"], await PricesAsync());

        await _user.TypeAsync("cluster.sh restart --previous");
        Assert.Equal(["1", "1"], await PricesAsync());

        SetPrice(app, 3);
        await _user.TypeAsync("cluster.sh down");
        await _user.TypeAsync("cluster.sh up");
        Assert.Equal(["3", "3"], await PricesAsync());
        Assert.Equal("7 7", await CallAsync(HttpMethod.Get, "n2", "orders"));
        Assert.Equal("none none", await CallAsync(HttpMethod.Get, "n1", "orders"));
        Assert.False(File.Exists(app["orders.db"]));

        await _user.TypeAsync("cluster.sh down");
        app.Write("../Other/Other.csproj", "<Project />");
        var other = await _user.TryAsync("cluster.sh up --app", app["../Other"]);
        Assert.Contains("holds a cluster of App. To replace it and delete its data, add --fresh", other.Error, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Every_input_of_the_build_makes_the_code_old_and_traffic_finds_a_later_loss()
    {
        using var app = await CreateAsync();
        await _user.TypeAsync("cluster.sh up 1 --free-ports --app", app.Folder);

        string[] inputs =
        [
            "Program.cs", "query.sql", "appsettings.json", "Properties/launchSettings.json", "../shared/Price.cs",
            "../shared/Settings.props", "../Messages/Order.cs",
        ];
        foreach (var input in inputs)
        {
            var saved = File.GetLastWriteTimeUtc(app[input]);
            File.SetLastWriteTimeUtc(app[input], saved.AddSeconds(1));
            Assert.True(await OldCodeAsync() is ["n1"], $"An edit of {input} was missed.");
            File.SetLastWriteTimeUtc(app[input], saved);
        }

        foreach (var added in (string[])["Cart.cs", "../shared/Tax.cs", "../Messages/Refund.cs"])
        {
            app.Write(added, "");
            Assert.True(await OldCodeAsync() is ["n1"], $"The new file {added} was missed.");
            File.Delete(app[added]);
        }

        app.Write("Program.cs~", "");
        app.Write("actordist.json", """{ "traffic": { "routes": ["PUT /notes/{id}", "GET /notes/{id}"], "expect": "{id}" } }""");
        Assert.Empty(await OldCodeAsync());

        Assert.Contains("held", await _user.TypeAsync("cluster.sh traffic --seconds 1"), StringComparison.Ordinal);
        var unread = await _user.TryAsync("cluster.sh traffic --seconds 1 --expect {id} --route", "PUT /notes/{id}");
        Assert.Equal(3, unread.ExitCode);

        // Each request forgets the notes of the earlier ones, after those have been read once.
        string[] routes = ["--route", "PUT /only-note/{id}", "--route", "GET /notes/{id}"];
        var lost = await _user.TryAsync("cluster.sh traffic --seconds 3 --rate 1 --expect {id}", routes);
        Assert.Equal(1, lost.ExitCode);
        Assert.Contains("An acknowledged write is lost", lost.Output, StringComparison.Ordinal);
    }

    private static async Task<TemplateApplication> CreateAsync()
    {
        var app = await TemplateApplication.CreateAsync("web", ProjectXml);
        app.Write("Program.cs", Program);
        app.Write("query.sql", "select 1");
        app.Write("../shared/Settings.props", "<Project><PropertyGroup><Optimize>false</Optimize></PropertyGroup></Project>");
        app.Write("../shared/Linked.props", """
            <Project><ItemGroup><Compile Include="$(MSBuildThisFileDirectory)*.cs" /></ItemGroup></Project>
            """);
        app.Write("../Messages/Order.cs", "public sealed record Order;");
        app.Write("../Messages/Messages.csproj", """
            <Project Sdk="Microsoft.NET.Sdk"><PropertyGroup>
              <TargetFramework>net10.0</TargetFramework><NuGetAudit>false</NuGetAudit><UseSharedCompilation>false</UseSharedCompilation>
            </PropertyGroup></Project>
            """);
        SetPrice(app, 1);
        return app;
    }

    private static void SetPrice(TemplateApplication app, int price) =>
        app.Write("../shared/Price.cs", $"static class Price {{ public static int Now => {price}; }}");

    private async Task<string[]> PricesAsync() =>
        await Task.WhenAll(_user.Home.Nodes.Select(node => CallAsync(HttpMethod.Get, node.Name, "price")));

    private async Task<string> CallAsync(HttpMethod method, string node, string path)
    {
        using var request = new HttpRequestMessage(method, new Uri(_user.Home.Node(node).Spec.AppHttp!, path));
        request.Headers.ConnectionClose = true;
        using var reply = await _http.SendAsync(request, Cancellation);
        return await reply.EnsureSuccessStatusCode().Content.ReadAsStringAsync(Cancellation);
    }

    private async Task<string[]> OldCodeAsync()
    {
        var nodes = JsonNode.Parse((await _user.TryAsync("cluster.sh status --json")).Output)!["nodes"]!.AsArray();
        return [.. nodes.Where(node => node!["runsOldCode"]!.GetValue<bool>()).Select(node => $"{node!["name"]}")];
    }
}
