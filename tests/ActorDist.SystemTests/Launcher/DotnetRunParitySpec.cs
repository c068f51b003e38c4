using ActorDist.Testbed.Processes;
using CliWrap;
using Xunit;

namespace ActorDist.SystemTests.Launcher;

/// <summary>One program reports what it sees under <c>dotnet run</c>, and then under <c>cluster.sh up --app</c>.</summary>
[FullTier]
public sealed class DotnetRunParitySpec : IAsyncDisposable
{
    private const string ProjectXml = """
        <PropertyGroup><UserSecretsId>parity</UserSecretsId></PropertyGroup>
        <ItemGroup><None Update="prices.csv" CopyToOutputDirectory="PreserveNewest" /></ItemGroup>
        """;

    private const string Probe = """
        using Akka.Cluster.Hosting;
        using Akka.Hosting;
        using Akka.Remote.Hosting;
        using Microsoft.Extensions.Configuration;
        using Microsoft.Extensions.DependencyInjection;
        using Microsoft.Extensions.Hosting;

        public sealed class Probe(IHostEnvironment host, IConfiguration settings, IHostApplicationLifetime lifetime) : BackgroundService
        {
            public static void Add(IServiceCollection services) => services.AddHostedService<Probe>()
                .AddAkka("app", akka => akka.WithRemoting("127.0.0.1", 0).WithClustering());

            protected override async Task ExecuteAsync(CancellationToken stopping)
            {
                var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                lifetime.ApplicationStarted.Register(started.SetResult);
                await started.Task;
                var input = Task.Factory.StartNew(Console.ReadLine, TaskCreationOptions.LongRunning);
                await Task.WhenAny(input, Task.Delay(1000));
                string[] lines =
                [
                    $"environment: {host.EnvironmentName} of {host.ApplicationName}",
                    $"arguments: {string.Join('|', Environment.GetCommandLineArgs()[1..])}",
                    $"profile: {settings["FromProfile"]} in {Environment.GetEnvironmentVariable("DOTNET_LAUNCH_PROFILE")}",
                    $"database: {settings["Database"]}",
                    $"secret: {settings["Secret"]}",
                    $"variable: {settings.GetConnectionString("orders-db")}",
                    $"content root: {Read(host.ContentRootPath, "seed/towns.txt")} {Read(host.ContentRootPath, "prices.csv")}",
                    $"working directory: {Read(".", "seed/towns.txt")} {Read(".", "prices.csv")}",
                    $"output: {Read(AppContext.BaseDirectory, "seed/towns.txt")} {Read(AppContext.BaseDirectory, "prices.csv")}",
                    $"input is open: {!input.IsCompleted}",
                    $"static file: {await FetchAsync("hello.txt")}",
                ];
                await File.WriteAllLinesAsync(settings["Report"] + ".partial", lines);
                File.Move(settings["Report"] + ".partial", settings["Report"]!);
                if (settings["EndsAfterReport"] is not null)
                    lifetime.StopApplication();
            }

            private static string Read(string folder, string file) =>
                File.Exists(Path.Combine(folder, file)) ? File.ReadAllText(Path.Combine(folder, file)) : "missing";

            private async Task<string> FetchAsync(string path)
            {
                if (settings["ServesFiles"] is null)
                    return "none";
                using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false });
                return await (await http.GetAsync(new Uri(new Uri(settings["urls"]!), path))).Content.ReadAsStringAsync();
            }
        }
        """;

    private readonly Presenter _user = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public ValueTask DisposeAsync() => _user.DisposeAsync();

    [Theory]
    [InlineData("web")]
    [InlineData("webapp")]
    [InlineData("worker")]
    [InlineData("console")]
    public async Task An_application_sees_the_same_as_under_dotnet_run(string template)
    {
        using var app = await TemplateApplication.CreateAsync(template, ProjectXml);
        var variables = Prepare(app, template);

        var own = new Dictionary<string, string?>(variables) { ["Report"] = app["../run.txt"], ["EndsAfterReport"] = "1" };

        // Without a profile, dotnet run chooses Production. That is the lab's one deliberate difference here.
        if (template is "console")
            own["DOTNET_ENVIRONMENT"] = "Development";
        await RunWithDotnetAsync(app, own);

        string[] options = [.. variables.SelectMany(variable => (string[])["--env", $"{variable.Key}={variable.Value}"])];
        var output = await _user.TypeAsync(
            "cluster.sh up 1 --free-ports --app", [app.Folder, "--env", $"Report={app["../lab.txt"]}", .. options]);
        await Eventually.HoldsAsync(() => File.Exists(app["../lab.txt"]), patience: TimeSpan.FromMinutes(1));

        var seen = await File.ReadAllLinesAsync(app["../lab.txt"], Cancellation);
        Assert.Equal(await File.ReadAllLinesAsync(app["../run.txt"], Cancellation), seen);
        string[] expected =
        [
            "environment: Development of App", "database: scratch", "secret: hidden", "variable: from a variable",
            "content root: Köln 1,2", "input is open: True", template is "web" or "webapp" ? "static file: hello" : "static file: none",
        ];
        Assert.Subset(seen.ToHashSet(), expected.ToHashSet());
        Assert.Contains("App runs as Development", output, StringComparison.Ordinal);
        Assert.Equal(template is "console", output.Contains("Nothing names an environment", StringComparison.Ordinal));
    }

    /// <summary>Adds the probe and the files that it reads, and returns the variables for both runs.</summary>
    private static Dictionary<string, string?> Prepare(TemplateApplication app, string template)
    {
        app.Write("Probe.cs", Probe);
        app.Write("prices.csv", "1,2");
        app.Write("seed/towns.txt", "Köln");
        app.Write("appsettings.Development.json", """{ "Database": "scratch" }""");
        app.Write("appsettings.Production.json", """{ "Database": "production" }""");
        app.Write("../user/Microsoft/UserSecrets/parity/secrets.json", """{ "Secret": "hidden" }""");
        var variables = new Dictionary<string, string?>
        {
            ["APPDATA"] = app["../user"],
            ["ConnectionStrings__orders-db"] = "from a variable",
        };
        if (template is "console")
        {
            app.Edit("App.csproj", "</Project>", """
                <ItemGroup><PackageReference Include="Microsoft.Extensions.Hosting" Version="10.0.0" /></ItemGroup></Project>
                """);
            app.Write("Program.cs", """
                using Microsoft.Extensions.Hosting;

                var builder = Host.CreateApplicationBuilder(args);
                Probe.Add(builder.Services);
                builder.Build().Run();
                """);
            return variables;
        }

        app.Edit("Program.cs", "Builder(args);", "Builder(args); Probe.Add(builder.Services);");
        app.EditJson("Properties/launchSettings.json", settings =>
        {
            var profile = settings["profiles"]!.AsObject().First().Value!;
            profile["environmentVariables"]!["FromProfile"] = "{yes}";
            profile["commandLineArgs"] = "--colour \"dark red\"";
            profile["applicationUrl"] = $"http://127.0.0.1:{FreePorts.Next()}";
        });
        if (template is "web")
            app.Edit("Program.cs", "app.Run();", "app.UseStaticFiles(); app.Run();");
        if (template is "web" or "webapp")
        {
            app.Write("wwwroot/hello.txt", "hello");
            variables["ServesFiles"] = "1";
        }

        return variables;
    }

    private static async Task RunWithDotnetAsync(TemplateApplication app, Dictionary<string, string?> variables)
    {
        using var bound = CancellationTokenSource.CreateLinkedTokenSource(Cancellation);
        bound.CancelAfter(TimeSpan.FromMinutes(5));
        var keyboard = PipeSource.Create((_, token) =>
            Polling.UntilAsync(() => File.Exists(variables["Report"]), TimeSpan.FromMinutes(5), token));
        await Cli.Wrap(Harness.Applications.AppLaunch.Dotnet).WithArguments(["run", "--disable-build-servers"])
            .WithWorkingDirectory(app.Folder)
            .WithEnvironmentVariables(variables)
            .WithStandardInputPipe(keyboard)
            .WithStandardOutputPipe(PipeTarget.ToDelegate(Presenter.Log))
            .WithStandardErrorPipe(PipeTarget.ToDelegate(Presenter.Log))
            .ExecuteAsync(bound.Token);
    }
}
