namespace ActorDist.SystemTests.Launcher;

/// <summary>A user's project outside the checkout. It has no ActorDist package, and an older Akka.NET than the lab.</summary>
internal sealed class SampleApplication : IDisposable
{
    private const string AkkaVersion = "1.5.73";

    private readonly TemporaryDirectory _root = new();

    private SampleApplication(string name, string sdk, string package)
    {
        Folder = Directory.CreateDirectory(_root[name]).FullName;

        // A compiler server would outlive the test.
        Write($"{name}.csproj", $"""
            <Project Sdk="{sdk}">
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFramework>net10.0</TargetFramework>
                <Nullable>enable</Nullable>
                <ImplicitUsings>enable</ImplicitUsings>
                <InvariantGlobalization>true</InvariantGlobalization>
                <NuGetAudit>false</NuGetAudit>
                <RunAnalyzers>false</RunAnalyzers>
                <UseSharedCompilation>false</UseSharedCompilation>
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="{package}" Version="{AkkaVersion}" />
              </ItemGroup>
            </Project>
            """);
    }

    public string Folder { get; }

    /// <summary>A copy of examples/plain-akka. GET /version answers "first", and POST /poison makes an actor fail.</summary>
    public static SampleApplication PlainAkka()
    {
        var app = new SampleApplication("Sample", "Microsoft.NET.Sdk.Web", "Akka.Cluster.Hosting");
        var files = Directory.GetFiles(Path.Combine(Script.Root, "examples/plain-akka/app"));
        foreach (var file in files.Where(file => Path.GetExtension(file) is ".cs" || Path.GetFileName(file) is "actordist.json"))
        {
            var text = File.ReadAllText(file).Replace("app.MapRoutes();", "app.MapRoutes(); Extra.Map(app);", StringComparison.Ordinal);
            app.Write(Path.GetFileName(file), text);
        }

        app.SetVersion("first");
        return app;
    }

    /// <summary>A web application with only the two added routes of <see cref="PlainAkka"/>. Unlike that, it runs on one node.</summary>
    public static SampleApplication Minimal()
    {
        var app = new SampleApplication("Sample", "Microsoft.NET.Sdk.Web", "Akka.Cluster.Hosting");
        app.Write("Program.cs", """
            using Akka.Cluster.Hosting;
            using Akka.Hosting;
            using Akka.Remote.Hosting;

            var builder = WebApplication.CreateBuilder(args);
            builder.Services.AddAkka("sample", akka => akka.WithRemoting("127.0.0.1", 0).WithClustering());
            var app = builder.Build();
            Extra.Map(app);
            app.Run();
            """);
        app.SetVersion("first");
        return app;
    }

    /// <summary>A console program without Akka.Hosting, sharding or HTTP. It takes the lab's settings unless IGNORES_LAB is set.</summary>
    public static SampleApplication Worker(int ownPort)
    {
        var app = new SampleApplication("Worker", "Microsoft.NET.Sdk", "Akka.Cluster");
        app.Write("Program.cs", $$"""
            using Akka.Actor;
            using Akka.Configuration;

            var config = ConfigurationFactory.ParseString(@"
                akka.actor.provider = cluster
                akka.extensions = [""Own, Worker""]
                akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = {{ownPort}} }
                akka.cluster.roles = [own]
                akka.cluster.failure-detector.acceptable-heartbeat-pause = 10m");
            if (Environment.GetEnvironmentVariable("IGNORES_LAB") is null)
                config = ConfigurationFactory.ParseString(Environment.GetEnvironmentVariable("ACTORDIST_HOCON") ?? "").WithFallback(config);
            var system = ActorSystem.Create("worker", config);
            var greeting = system.Settings.Config.GetString("worker.greeting", "none");
            var colour = Environment.GetEnvironmentVariable("COLOUR");

            // The lab has loaded this assembly, so the program needs no package to start the dashboard with its own token.
            if (Environment.GetEnvironmentVariable("PBM_SECRET") is { } secret)
            {
                var options = Activator.CreateInstance(Type.GetType("ActorDist.Dashboard.ClusterDashboardOptions, ActorDist.Management")!)!;
                options.GetType().GetProperty("PbmToken")!.SetValue(options, secret);
                var dashboard = Type.GetType("ActorDist.Dashboard.ClusterDashboard, ActorDist.Management")!;
                await (Task)dashboard.GetMethod("StartAsync")!.Invoke(null, [system, options])!;
            }

            var borrowed = Type.GetType("CliWrap.Cli, CliWrap")?.Name ?? "nothing";
            File.WriteAllText("seen.txt", $"{string.Join(' ', args)} {colour} {greeting} {Own.IsLoaded}, borrowed {borrowed}");
            Console.ReadLine();

            public sealed class Own : ExtensionIdProvider<Own>, IExtension
            {
                public static bool IsLoaded { get; private set; }

                public override Own CreateExtension(ExtendedActorSystem system)
                {
                    IsLoaded = true;
                    return this;
                }
            }
            """);
        return app;
    }

    /// <summary>Edits the web application. <paramref name="startCode"/> runs before its host starts.</summary>
    public void SetVersion(string version, string startCode = "") => Write("Extra.cs", $$"""
        using Akka.Actor;

        static class Extra
        {
            public static void Map(WebApplication app)
            {
                {{startCode}}
                app.MapGet("/version", () => "{{version}}");
                var fragile = new Lazy<IActorRef>(() =>
                    app.Services.GetRequiredService<ActorSystem>().ActorOf(Props.Create<Fragile>(), "fragile"));
                app.MapPost("/poison", () => fragile.Value.Tell("poison"));
            }
        }

        sealed class Echo : UntypedActor
        {
            protected override void OnReceive(object message) => Sender.Tell(message);
        }

        sealed class Fragile : UntypedActor
        {
            protected override void OnReceive(object message) => throw new InvalidOperationException("It was poisoned.");
        }
        """);

    public void Dispose() => _root.Dispose();

    private void Write(string file, string text) => File.WriteAllText(Path.Combine(Folder, file), text);
}
