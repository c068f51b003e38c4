using System.Data.Common;
using System.Diagnostics;
using System.Net;
using System.Text.Json.Nodes;
using ActorDist.Bench.Autoscale.Scaling.Postgres;
using ActorDist.Harness.Links;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>An application with Akka.Persistence.Sql reaches a real PostgreSQL through links that fail.</summary>
[FullTier]
public sealed class ApplicationDependencySpec : IDisposable
{
    private const string Packages = """
        <ItemGroup>
          <PackageReference Include="Akka.Persistence.Sql" Version="1.5.73" />
          <PackageReference Include="Npgsql" Version="10.0.3" />
        </ItemGroup>
        """;

    /// <summary>Each call recovers a new actor, so a read comes from the database.</summary>
    private const string Program = """"
        using Akka.Actor;
        using Akka.Cluster.Hosting;
        using Akka.Hosting;
        using Akka.Persistence;
        using Akka.Persistence.Sql;
        using Akka.Remote.Hosting;

        var builder = WebApplication.CreateBuilder(args);
        var journal = builder.Configuration.GetConnectionString("Journal");
        await using (var connection = new Npgsql.NpgsqlConnection(journal))
            await connection.OpenAsync();
        builder.Services.AddAkka("shop", akka => akka.WithRemoting("localhost", 0).WithClustering()
            .AddHocon($$"""
                akka.persistence.snapshot-store.plugin = "akka.persistence.no-snapshot-store"
                akka.persistence.journal.plugin = "akka.persistence.journal.sql"
                akka.persistence.journal.sql { provider-name = "PostgreSQL.15", connection-string = "{{journal}}" }
                """, HoconAddMode.Prepend)
            .AddHocon(SqlPersistence.DefaultConfiguration, HoconAddMode.Append));
        var app = builder.Build();
        app.MapPost("/carts/{cart}/items/{item}", (string cart, string item, ActorSystem system) => Ask(system, cart, item));
        app.MapGet("/carts/{cart}", (string cart, ActorSystem system) => Ask(system, cart, true));
        app.Run();

        static Task<string> Ask(ActorSystem system, string cart, object message) =>
            system.ActorOf(Props.Create(() => new Cart(cart))).Ask<string>(message, TimeSpan.FromSeconds(60));

        public sealed class Cart : ReceivePersistentActor
        {
            public Cart(string id)
            {
                PersistenceId = id;
                List<string> items = [];
                Recover<string>(items.Add);
                Command<string>(item => Persist(item, _ => Sender.Tell("stored")));
                Command<bool>(_ => Sender.Tell(string.Join(',', items)));
            }

            public override string PersistenceId { get; }
        }
        """";

    private readonly TemporaryDirectory _folder = new();
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false });

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose()
    {
        _http.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_cut_holds_back_one_nodes_writes_until_the_heal_and_a_slow_link_delays_them()
    {
        var unpacked = Path.Combine(Script.Root, "artifacts/postgresql/bin");
        var programs = PostgresInstallation.Find() ?? unpacked;
        Assert.SkipUnless(Directory.Exists(programs), "PostgreSQL was not found. Run scripts/dev/install-test-tools.sh.");

        // The nodes must end first, because the server waits for its clients.
        await using var postgres = new PostgresServer(programs, _folder["postgres"]);
        await using var user = new Presenter();
        var connection = postgres.ConnectionString(LabCredentials.Write(_folder.Path, "client", NodeSpec.Loopback).Authority);
        var address = $"{NodeSpec.Loopback}:{new DbConnectionStringBuilder { ConnectionString = connection }["Port"]}";
        using var app = await TemplateApplication.CreateAsync("web", Packages);
        app.Write("Program.cs", Program);
        app.EditJson("appsettings.Development.json", json => json["ConnectionStrings"] = new JsonObject { ["Journal"] = connection });
        app.Write("actordist.json", $$"""{ "dependencies": { "db": "{{address}}" } }""");

        var failed = await user.TryAsync($"cluster.sh up 2 --free-ports --dependency cache=127.0.0.1:{FreePorts.Next()} --app", app.Folder);
        Assert.Contains($"Warning: db at {address} does not listen", failed.Output, StringComparison.Ordinal);
        Assert.Contains("Warning: no node's settings use cache", failed.Output, StringComparison.Ordinal);
        Assert.Contains($"could not connect to db at {address}", failed.Error, StringComparison.Ordinal);
        Assert.Contains("does not answer. Start it", failed.Error, StringComparison.Ordinal);

        await postgres.StartAsync(Cancellation);
        var started = await user.TypeAsync("cluster.sh up 2 --free-ports --app", app.Folder);
        Assert.Contains("redirected ConnectionStrings:Journal", started, StringComparison.Ordinal);
        Assert.DoesNotContain("Warning", started, StringComparison.Ordinal);
        Assert.Equal("stored", await CallAsync("n1", HttpMethod.Post, "carts/7/items/tea"));
        Assert.Equal("tea", await CallAsync("n2", HttpMethod.Get, "carts/7"));

        var links = new FaultSwitchLinks(() => user.Home.Nodes);
        await links.ApplyAsync([new { From = "n2", To = "db", Cut = true }], Cancellation);
        var held = CallAsync("n2", HttpMethod.Post, "carts/7/items/milk");
        await Eventually.HoldsAsync(async () => await links.LookAsync(Cancellation) is not null, () => "n2 counts a dropped frame");
        Assert.Equal("tea", await CallAsync("n1", HttpMethod.Get, "carts/7"));
        Assert.False(held.IsCompleted);
        Assert.Contains("frames were lost", await links.HealAsync(Cancellation), StringComparison.Ordinal);
        Assert.Equal("stored", await held);
        Assert.Equal("tea,milk", await CallAsync("n1", HttpMethod.Get, "carts/7"));

        // Only the replies are slow, so the rule of a sender that is no node must apply.
        await user.TypeAsync("pbm fault slow --from db --to n1 --one-way --delay 700ms");
        var clock = Stopwatch.StartNew();
        Assert.Equal("tea,milk", await CallAsync("n1", HttpMethod.Get, "carts/7"));
        Assert.True(clock.ElapsedMilliseconds >= 700, $"The read took {clock.ElapsedMilliseconds} ms.");
        var counted = await new NodeSwitch(user.Home.Node("n1")).LookAsync(Cancellation);
        Assert.Equal(["db"], counted.Links.Where(link => link.Delayed > 0).Select(link => link.From), StringComparer.Ordinal);

        async Task<string> CallAsync(string node, HttpMethod method, string path)
        {
            using var request = new HttpRequestMessage(method, new Uri(user.Home.Node(node).Spec.AppHttp!, path));
            using var reply = await _http.SendAsync(request, Cancellation);
            Assert.Equal(HttpStatusCode.OK, reply.StatusCode);
            return await reply.Content.ReadAsStringAsync(Cancellation);
        }
    }
}
