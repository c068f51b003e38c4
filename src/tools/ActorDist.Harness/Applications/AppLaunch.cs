using System.Collections.Frozen;
using System.Diagnostics;
using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>The command line, environment and working directory of one start of an application's node.</summary>
internal sealed class AppLaunch
{
    private readonly string _home;
    private readonly AppSpec _app;
    private readonly AppBuild _build;
    private readonly AppFolders _folders;
    private readonly NodeSpec _node;
    private readonly NodeSpec[] _seeds;
    private readonly Dictionary<string, string> _values;

    /// <summary>Prepares a start. It changes nothing.</summary>
    /// <exception cref="ClusterException">An argument, variable or setting has an unknown placeholder.</exception>
    public AppLaunch(string home, ClusterSpec cluster, NodeSpec node, AppBuild build, IEnumerable<NodeSpec> seeds)
    {
        _home = home;
        _app = cluster.App!;
        _build = build;
        _folders = new AppFolders(Path.Combine(home, node.Name));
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
            ["ports"] = string.Join(',', cluster.Nodes.Select(each => each.Port)),
            ["seeds"] = string.Join(',', _seeds.Select(seed => seed.Address)),
            ["data"] = _folders.Data.Replace('\\', '/'),
            ["shared"] = Path.Combine(home, AppSpec.SharedFolder).Replace('\\', '/'),
        };
        foreach (var (name, port) in node.NamedPorts ?? FrozenDictionary<string, int>.Empty)
            _values[Placeholders.PortPrefix + name] = $"{port}";

        // As with dotnet run, the profile's arguments apply only if there are no others.
        string[] own = [.. build.RunArguments, .. build.Arguments.Concat(_app.Arguments).Select(Fill)];
        Arguments = own.Length > 0 ? own : build.Profile?.Arguments ?? [];
        Variables = [.. build.Variables.Concat(_app.Variables).Select(Fill)];
        Hocon = string.Join('\n', AppPorts.SettingsOf(node).Concat(RoleSettings()).Concat(cluster.Settings.Select(Fill)));
    }

    /// <summary>The <c>dotnet</c> command of the runtime in use.</summary>
    public static string Dotnet => Path.Combine(DetachedProcess.RuntimeRoot, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");

    /// <summary>The arguments of <see cref="Dotnet"/>.</summary>
    public IReadOnlyList<string> Command =>
    [
        "exec", "--runtimeconfig", _folders.RuntimeConfig, Path.Combine(_folders.Program, Path.GetFileName(_build.Assembly)), .. Arguments,
    ];

    /// <summary>The application's arguments.</summary>
    public IReadOnlyList<string> Arguments { get; }

    /// <summary>The user's environment variables, each <c>NAME=VALUE</c>.</summary>
    public IReadOnlyList<string> Variables { get; }

    /// <summary>The user's roles and settings.</summary>
    public string Hocon { get; }

    /// <summary>Gives the node its files, and sets its working directory and environment.</summary>
    public void Prepare(ProcessStartInfo start)
    {
        Directory.CreateDirectory(Path.Combine(_home, AppSpec.SharedFolder));
        foreach (var file in _folders.Install(_build))
            Console.Error.WriteLine($"note: {file} stays as {_node.Name} left it, although the project's copy has changed.");
        start.WorkingDirectory = _folders.Data;
        SetVariables(start.Environment);
    }

    /// <summary>Later wins: the caller's variables, the launch profile, the lab's addresses, and the user's own.</summary>
    public AppEnvironment SetVariables(IDictionary<string, string?> environment)
    {
        if (_build.Profile is { } profile)
        {
            environment["DOTNET_LAUNCH_PROFILE"] = profile.Name;
            foreach (var (name, value) in profile.Variables)
                environment[name] = value;
        }

        environment["ASPNETCORE_URLS"] = $"{_node.AppHttp}";

        // Unlike the prefixed variable, this one also overrides "Urls" in appsettings.json.
        environment["URLS"] = $"{_node.AppHttp}";
        foreach (var parts in Variables.Select(variable => variable.Split('=', 2)))
            environment[parts[0]] = parts[1];
        var settings = new AgentSettings(_home, _node.Name, [.. _seeds.Select(seed => seed.Address)], Hocon)
        {
            ChosenUrls = [.. Variables.Concat(Arguments).Select(text => text.Split('=', 2)[^1]).Where(IsHttpUrl)],
        };
        environment[AgentSettings.Variable] = JsonSerializer.Serialize(settings);
        return AppEnvironment.Complete(environment, Variables, Arguments);
    }

    private IEnumerable<string> RoleSettings()
    {
        var own = _app.Roles.Select(given => given.Split('=', 2))
            .Where(parts => string.Equals(parts[0], _node.Name, StringComparison.Ordinal))
            .ToList();
        var roles = own.SelectMany(parts => parts[1].Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        return own.Count == 0 ? [] : [$"akka.cluster.roles = [{string.Join(", ", roles.Select(role => $"\"{role}\""))}]"];
    }

    private static bool IsHttpUrl(string text) => text.StartsWith("http", StringComparison.OrdinalIgnoreCase);

    private string Fill(string text) => Placeholders.Fill(text, _values);
}
