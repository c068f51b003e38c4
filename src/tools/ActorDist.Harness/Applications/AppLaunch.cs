using System.Diagnostics;
using System.Text.Json;
using ActorDist.Testbed;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>The command line, environment and working directory of one start of an application's node.</summary>
internal sealed class AppLaunch
{
    private readonly string _home;
    private readonly AppSpec _app;
    private readonly NodeSpec _node;
    private readonly NodeSpec[] _seeds;
    private readonly Dictionary<string, string> _values;

    /// <summary>Prepares a start. It changes nothing.</summary>
    /// <exception cref="ClusterException">An argument, variable or setting has an unknown placeholder.</exception>
    public AppLaunch(
        string home, AppSpec app, IReadOnlyList<NodeSpec> nodes, IReadOnlyList<string> settings, NodeSpec node, IEnumerable<NodeSpec> seeds)
    {
        _home = home;
        _app = app;
        _node = node;
        _seeds = [.. seeds];

        // A first seed that lists others would wait for them before it forms the cluster.
        if (_seeds[0].Port == node.Port)
            _seeds = [node];

        _values = new Dictionary<string, string>(StringComparer.Ordinal)
        {
            ["name"] = node.Name,
            ["number"] = $"{node.Number}",
            ["port"] = $"{node.Port}",
            ["http"] = $"{node.AppPort}",
            ["ports"] = string.Join(',', nodes.Select(each => each.Port)),
            ["seeds"] = string.Join(',', _seeds.Select(seed => seed.Address)),
            ["data"] = DataFolder.Replace('\\', '/'),
            ["shared"] = Path.Combine(home, AppSpec.SharedFolder).Replace('\\', '/'),
        };
        Arguments = [Build.Assembly, .. Build.Arguments.Concat(app.Arguments).Select(Fill)];
        Variables = [.. Build.Variables.Concat(app.Variables).Select(Fill)];
        Hocon = string.Join('\n', RoleSettings().Concat(settings.Select(Fill)));
    }

    /// <summary>The <c>dotnet</c> command of the runtime in use.</summary>
    public static string Dotnet => Path.Combine(DetachedProcess.RuntimeRoot, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");

    public AppBuild Build => _app.BuildOf(_node.Number);

    /// <summary>The arguments of <see cref="Dotnet"/>.</summary>
    public IReadOnlyList<string> Arguments { get; }

    /// <summary>The user's environment variables, each <c>NAME=VALUE</c>.</summary>
    public IReadOnlyList<string> Variables { get; }

    /// <summary>The user's roles and settings.</summary>
    public string Hocon { get; }

    private string DataFolder => Path.Combine(_home, _node.Name, "data");

    /// <summary>Creates the working directory, with the settings files that the application may read from there.</summary>
    public void Prepare(ProcessStartInfo start)
    {
        Directory.CreateDirectory(Path.Combine(_home, AppSpec.SharedFolder));
        start.WorkingDirectory = Directory.CreateDirectory(DataFolder).FullName;
        foreach (var file in ProcessOptions.SettingsFiles.SelectMany(pattern => Directory.EnumerateFiles(Build.Folder, pattern)))
            File.Copy(file, Path.Combine(DataFolder, Path.GetFileName(file)), overwrite: true);

        start.Environment["DOTNET_CONTENTROOT"] = Build.Folder;
        start.Environment["ASPNETCORE_URLS"] = $"{_node.AppHttp}";

        // Unlike the prefixed variable, this one also overrides "Urls" in appsettings.json.
        start.Environment["URLS"] = $"{_node.AppHttp}";
        foreach (var parts in Variables.Select(variable => variable.Split('=', 2)))
            start.Environment[parts[0]] = parts[1];
        var settings = new AgentSettings(_home, _node.Name, [.. _seeds.Select(seed => seed.Address)], Hocon);
        start.Environment[AgentSettings.Variable] = JsonSerializer.Serialize(settings);
    }

    private IEnumerable<string> RoleSettings()
    {
        var own = _app.Roles.Select(given => given.Split('=', 2))
            .Where(parts => string.Equals(parts[0], _node.Name, StringComparison.Ordinal))
            .ToList();
        var roles = own.SelectMany(parts => parts[1].Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        return own.Count == 0 ? [] : [$"akka.cluster.roles = [{string.Join(", ", roles.Select(role => $"\"{role}\""))}]"];
    }

    private string Fill(string text) => Placeholders.Fill(text, _values);
}
