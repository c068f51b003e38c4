using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;
using Xunit;

namespace ActorDist.Lab.Tests.Applications;

public sealed class AppEnvironmentTests : IDisposable
{
    private const string Profiles = """
        {
          // Visual Studio lists this one first.
          "profiles": {
            "IIS Express": { "commandName": "IISExpress", "environmentVariables": { "ASPNETCORE_ENVIRONMENT": "Production" } },
            "http": {
              "commandName": "Project",
              "commandLineArgs": "--name \"two words\"",
              "environmentVariables": { "ASPNETCORE_ENVIRONMENT": "Local", "ASPNETCORE_URLS": "http://localhost:5000", "Log": "{Level}" },
            },
            "Staging": { "commandName": "Project", "environmentVariables": { "DOTNET_ENVIRONMENT": "Staging", "Workers": 4 } },
          }
        }
        """;

    private readonly TemporaryDirectory _root = new();

    private string Project => _root["App.csproj"];

    public void Dispose() => _root.Dispose();

    [Theory]
    [InlineData(false, null, null, "Development", "Development")]
    [InlineData(false, null, "DOTNET_ENVIRONMENT=", "Development", "Development")]
    [InlineData(false, null, "DOTNET_ENVIRONMENT=Production", "Production", "Production")]
    [InlineData(false, null, "ASPNETCORE_ENVIRONMENT=Production", "Production", "Production")]
    [InlineData(true, null, null, "Local", "Local")]
    [InlineData(true, null, "ASPNETCORE_ENVIRONMENT=Test", "Test", "Test")]
    [InlineData(true, "staging", null, "Staging", "Staging")]
    [InlineData(true, null, "DOTNET_ENVIRONMENT=Test", "Test", "Test")]
    [InlineData(true, "staging", "ASPNETCORE_ENVIRONMENT=Test", "Test", "Test")]
    public void No_host_runs_as_Production_unless_that_is_named(
        bool hasProfiles, string? profile, string? variable, string generic, string web)
    {
        if (hasProfiles)
            WriteProfiles(Profiles);
        var variables = new Dictionary<string, string?>(StringComparer.Ordinal);
        Launch(profile, [], variable is null ? [] : [variable]).SetVariables(variables);

        Assert.Equal((generic, web), (variables["DOTNET_ENVIRONMENT"], variables["ASPNETCORE_ENVIRONMENT"]));
    }

    [Theory]
    [InlineData("--environment Production")]
    [InlineData("1 --Environment=Production")]
    public void An_environment_in_the_arguments_is_the_one_reported(string arguments)
    {
        var variables = new Dictionary<string, string?>(StringComparer.Ordinal);

        var environment = Launch(profile: null, arguments.Split(' '), []).SetVariables(variables);
        Assert.Equal(new AppEnvironment("Production", IsNamed: true), environment);
    }

    [Fact]
    public void A_profile_gives_its_arguments_and_variables_but_not_its_address()
    {
        WriteProfiles(Profiles);
        var variables = new Dictionary<string, string?>(StringComparer.Ordinal) { ["Log"] = "from the shell" };
        var launch = Launch(profile: null, [], []);
        launch.SetVariables(variables);

        Assert.Equal(["--name", "two words"], launch.Arguments);
        Assert.Equal("{Level}", variables["Log"]);
        Assert.Equal("http://127.0.0.1:8081/", variables["ASPNETCORE_URLS"]);
        Assert.Equal(["own"], Launch(profile: null, ["own"], []).Arguments);
    }

    [Theory]
    [InlineData(Profiles, "https", "has no profile 'https' with the commandName Project. It has: http, Staging.")]
    [InlineData("{\n \"profiles\": [] }", null, "is invalid in line 2, at $.profiles")]
    public void A_profile_that_cannot_be_used_is_an_error(string text, string? profile, string cause)
    {
        WriteProfiles(text);

        Assert.Contains(cause, Assert.Throws<ClusterException>(() => LaunchProfile.Of(Project, profile)).Message, StringComparison.Ordinal);
    }

    private AppLaunch Launch(string? profile, string[] arguments, string[] variables)
    {
        var build = new AppBuild(Project, "App.dll", [], []) { Profile = LaunchProfile.Of(Project, profile) };
        var node = NodeSpec.WithDefaultPorts(1).ForApplication();
        var cluster = new ClusterSpec("demo", 1, FreePorts: false, [], [node]) { App = new AppSpec([build], arguments, variables, []) };
        return new AppLaunch(_root.Path, cluster, node, build, [node]);
    }

    private void WriteProfiles(string text)
    {
        Directory.CreateDirectory(_root["Properties"]);
        File.WriteAllText(_root["Properties/launchSettings.json"], text);
    }
}
