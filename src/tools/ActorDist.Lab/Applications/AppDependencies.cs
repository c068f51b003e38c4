using System.Diagnostics;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using ActorDist.Harness.Applications;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Applications;

/// <summary>Reads the dependencies that the user has named, and tells whether faults can reach them.</summary>
internal static partial class AppDependencies
{
    private static readonly TimeSpan ProbeTimeout = TimeSpan.FromSeconds(3);

    /// <summary>A typed dependency replaces one of the same name in a file.</summary>
    /// <param name="files">An earlier file wins.</param>
    /// <param name="typed">Each <c>NAME=HOST:PORT</c>.</param>
    /// <exception cref="ClusterException">A name or an address is invalid, or two names have one address.</exception>
    public static IReadOnlyList<AppDependency> Read(IEnumerable<AppFile> files, IEnumerable<string> typed)
    {
        var stored = files.SelectMany(file => file.Dependencies).Select(each => $"{each.Key}={each.Value}");
        var all = typed.Reverse().Concat(stored).Select(Parse).DistinctBy(each => each.Name, StringComparer.Ordinal)
            .OrderBy(each => each.Name, StringComparer.Ordinal)
            .ToList();
        if (all.GroupBy(each => (each.Host, each.Port)).FirstOrDefault(same => same.Count() > 1) is { } twins)
            throw new ClusterException($"The dependencies {Names.Of(twins.Select(each => each.Name))} have the same address. Keep one.");
        return all;
    }

    /// <summary>Lists the settings that were redirected, and warns of a dependency that no node uses or that does not listen.</summary>
    public static async Task<IReadOnlyList<string>> DescribeAsync(ClusterHome home, ClusterSpec spec, CancellationToken cancellation)
    {
        if (spec.App is not { Dependencies.Count: > 0 } app)
            return [];

        var redirected = spec.Nodes.DistinctBy(node => app.BuildOf(node.Number).Origin).SelectMany(RedirectedOn).Distinct()
            .ToLookup(each => each.Dependency, each => each.Setting, StringComparer.Ordinal);
        List<string> lines = [];
        foreach (var dependency in app.Dependencies)
        {
            var name = dependency.Name;
            if (redirected.Contains(name) || AppPorts.NamedByUser(spec).Contains(name, StringComparer.Ordinal))
            {
                lines.Add($"Each node reaches {dependency} through its own link. To break one, run: pbm fault cut --from n1 --to {name}");
                lines.AddRange(redirected[name].Order(StringComparer.Ordinal).Select(each => $"  The lab has redirected {each} to it."));
            }
            else
            {
                lines.Add($"Warning: no node's settings use {dependency}, so faults cannot affect it. "
                    + $"Put {{host:{name}}} and {{port:{name}}} into its connection string, with --env or in {AppFile.Name}.");
            }

            if (await ProbeAsync(dependency, cancellation) is { } failure)
                lines.Add($"Warning: {dependency} does not listen ({failure}). Start it, or correct its address.");
        }

        return lines;

        IEnumerable<(string Dependency, string Setting)> RedirectedOn(NodeSpec node)
        {
            var launch = new AppLaunch(home.Folder, spec, node, app.BuildOf(node.Number), spec.Seeds());
            launch.SetVariables(new ProcessStartInfo().Environment);
            return launch.Redirected;
        }
    }

    private static AppDependency Parse(string text)
    {
        var match = Form().Match(text);
        var name = match.Groups["name"].Value;

        // The text is not repeated, because it may be a connection string with a password.
        if (!match.Success || !ushort.TryParse(match.Groups["port"].Value, out var port) || port == 0)
        {
            throw new ClusterException($"The dependency '{text.Split('=')[0]}' needs a name of letters, digits and hyphens, and an address "
                + $"as HOST:PORT. Pass --dependency db=127.0.0.1:5432, or put \"db\": \"127.0.0.1:5432\" under dependencies.");
        }

        if (NodeName().IsMatch(name) || AppPorts.WellKnownNames.Contains(name, StringComparer.Ordinal))
            throw new ClusterException($"A dependency cannot be named '{name}', which is a node or one of its ports. Choose another name.");
        return new AppDependency(name, match.Groups["host"].Value, port);
    }

    /// <summary>Returns why it accepts no connection, or null.</summary>
    private static async Task<string?> ProbeAsync(AppDependency dependency, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(ProbeTimeout);
        using var probe = new TcpClient();
        try
        {
            await probe.ConnectAsync(dependency.Host.Trim('[', ']'), dependency.Port, timeout.Token);
            return null;
        }
        catch (SocketException e)
        {
            return e.Message;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return $"no answer within {ProbeTimeout.TotalSeconds:0} s";
        }
    }

    [GeneratedRegex(
        @"^(?<name>[A-Za-z][\w-]*)=\s*(?<host>[\w.-]{1,253}|\[[\da-fA-F:]+\]):(?<port>\d+)\s*$",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 10_000)]
    private static partial Regex Form();

    [GeneratedRegex(@"^n\d+$", RegexOptions.None, matchTimeoutMilliseconds: 10_000)]
    private static partial Regex NodeName();
}
