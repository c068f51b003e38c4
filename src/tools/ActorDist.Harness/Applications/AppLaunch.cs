using System.Diagnostics;
using System.Text.Json;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Harness.Applications;

/// <summary>The command line, environment and working directory of one start of an application's node.</summary>
internal sealed class AppLaunch
{
    private readonly string _home;
    private readonly ClusterSpec _cluster;
    private readonly AppSpec _app;
    private readonly AppBuild _build;
    private readonly AppFolders _folders;
    private readonly NodeSpec _node;
    private readonly NodeSpec[] _seeds;
    private readonly Dictionary<string, string> _values;
    private readonly AddressRedirect[] _redirects;
    private readonly HashSet<(string Dependency, string Setting)> _redirected = [];

    /// <summary>Prepares a start. It changes nothing.</summary>
    /// <exception cref="ClusterException">An argument, variable or setting has an unknown placeholder.</exception>
    public AppLaunch(string home, ClusterSpec cluster, NodeSpec node, AppBuild build, IEnumerable<NodeSpec> seeds)
    {
        _home = home;
        _cluster = cluster;
        _app = cluster.App!;
        _build = build;
        _folders = new AppFolders(Path.Combine(home, node.Name));
        _node = node;
        _seeds = ChooseSeeds(seeds);
        _values = NodePlaceholders.Of(home, cluster, node, _seeds);
        _redirects = [.. _app.Dependencies.Select(each => new AddressRedirect(each, node.Host, node.NamedPorts![each.Name]))];

        // As with dotnet run, the profile's arguments apply only if there are no others.
        string[] own = [.. build.RunArguments, .. build.Arguments.Concat(_app.Arguments).Select(Fill)];
        var arguments = own.Length > 0 ? own : build.Profile?.Arguments ?? [];
        Arguments = [.. arguments.Select(argument => Redirect("an argument", argument))];
        Variables = [.. build.Variables.Concat(_app.Variables).Select(Fill)];
        var settings = cluster.Settings.Select(setting => Redirect(setting.Split('=')[0].Trim(), Fill(setting)));
        Hocon = string.Join('\n', AppPorts.SettingsOf(node).Concat(RoleSettings()).Concat(settings));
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

    /// <summary>The settings that had a dependency's real address, and now have its link's. <see cref="SetVariables"/> adds more.</summary>
    public IReadOnlyCollection<(string Dependency, string Setting)> Redirected => _redirected;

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
        var hosting = AppEnvironment.Complete(environment, Variables, Arguments);
        if (_redirects.Length > 0)
            RedirectSettings(environment, hosting.Name);

        var settings = new AgentSettings(_home, _node.Name, [.. _seeds.Select(seed => seed.Address)], Hocon)
        {
            ChosenUrls = [.. Variables.Concat(Arguments).Select(text => text.Split('=', 2)[^1]).Where(IsHttpUrl)],
            Members = [.. _cluster.Members().Select(member => member.Address)],
            IsMember = _build.IsMember,
            OwnJoin = _app.OwnJoin,
            Dependencies = _app.Dependencies,
        };
        environment[AgentSettings.Variable] = JsonSerializer.Serialize(settings);
        return hosting;
    }

    private NodeSpec[] ChooseSeeds(IEnumerable<NodeSpec> offered)
    {
        // Every node gets the same list, as it would in a deployment.
        if (_app.OwnJoin || !_build.IsMember)
            return [.. _cluster.Seeds()];

        // A first seed that lists others would wait for them before it forms the cluster.
        NodeSpec[] members = [.. offered.Where(seed => _app.IsMember(seed.Number))];
        return members.Length == 0 || members[0].Port == _node.Port ? [_node] : members;
    }

    /// <summary>A variable overrides a file from the program's first line on. The agent could do so only once the host is built.</summary>
    private void RedirectSettings(IDictionary<string, string?> environment, string environmentName)
    {
        var variables = environment.Select(variable => (Variable: variable.Key, Value: variable.Value ?? ""));
        var effective = variables.Concat(AppSettingsFiles.Read(_build, environmentName))
            .DistinctBy(setting => SettingOf(setting.Variable), StringComparer.OrdinalIgnoreCase)
            .ToList();
        foreach (var (variable, value) in effective)
        {
            var redirected = Redirect(SettingOf(variable), value);
            if (!string.Equals(redirected, value, StringComparison.Ordinal))
                environment[variable] = redirected;
        }

        static string SettingOf(string variable) => variable.Replace("__", ":", StringComparison.Ordinal);
    }

    private string Redirect(string setting, string value)
    {
        foreach (var redirect in _redirects)
        {
            var redirected = redirect.Apply(value);
            if (!string.Equals(redirected, value, StringComparison.Ordinal))
                _redirected.Add((redirect.Dependency.Name, setting));
            value = redirected;
        }

        return value;
    }

    private IEnumerable<string> RoleSettings()
    {
        var own = _app.Roles.Select(given => given.Split('=', 2))
            .Where(parts => string.Equals(parts[0], _node.Name, StringComparison.Ordinal))
            .ToList();
        var typed = own.SelectMany(parts => parts[1].Split(',', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries));
        var roles = own.Count > 0 ? typed : _build.Group?.Roles;
        return roles is null ? [] : [$"akka.cluster.roles = [{string.Join(", ", roles.Select(role => $"\"{role}\""))}]"];
    }

    private static bool IsHttpUrl(string text) => text.StartsWith("http", StringComparison.OrdinalIgnoreCase);

    private string Fill(string text) => Placeholders.Fill(text, _values);
}
