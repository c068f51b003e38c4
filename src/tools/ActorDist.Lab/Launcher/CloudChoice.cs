using System.CommandLine;
using System.Text.Encodings.Web;
using ActorDist.Harness.Processes;
using ActorDist.Testbed.Processes;

namespace ActorDist.Lab.Launcher;

/// <summary><c>cluster up --cloud</c>: replaces the simulated cloud with another, through the nodes' settings.</summary>
internal static class CloudChoice
{
    private const string Simulated = "simulated";
    private const string Section = "actordist.autoscale.cloud.";

    public static Option<string> CreateOption() => new("--cloud")
    {
        Description = "Where servers run: simulated, openstack:NAME for a cloud in clouds.yaml, a provider's URL, or none. "
            + "Default: the cluster's previous cloud, or else simulated.",
    };

    public static bool IsInEffect(string? choice, ClusterSpec spec) =>
        choice is null or Simulated ? spec.Cloud is not null : spec.Settings.Contains(SettingOf(choice), StringComparer.Ordinal);

    /// <summary>Without a choice, a cluster keeps its cloud. Its groups would otherwise forget their servers, which keep running.</summary>
    public static ClusterSpec Apply(string? choice, ClusterSpec spec, ClusterSpec? earlier) => choice switch
    {
        Simulated => spec,
        not null => spec with { Cloud = null, Settings = [SettingOf(choice), .. spec.Settings] },
        _ when spec.Settings.Any(SelectsOpenStack) => spec with { Cloud = null },
        _ when earlier is { Cloud: null } && earlier.Settings.Where(IsAboutCloud).ToArray() is [_, ..] kept =>
            spec with { Cloud = null, Settings = [.. kept.Except(spec.Settings, StringComparer.Ordinal), .. spec.Settings] },
        _ => spec,
    };

    public static string Describe(ClusterSpec spec) =>
        spec.Cloud is { } cloud ? $"{cloud.Http}"
        : spec.Settings.Any(SelectsOpenStack) ? "OpenStack. Its servers keep running until you delete their groups."
        : spec.Settings.Select(setting => ValueOf(setting, "url")).LastOrDefault(url => url.Length > 0, "none");

    private static string SettingOf(string choice) => choice.Split(':', 2) switch
    {
        ["none"] => Setting("url", ""),
        ["openstack", { Length: > 0 } name] => Setting("openstack.cloud", name),
        ["http" or "https", _] when Uri.IsWellFormedUriString(choice, UriKind.Absolute) => Setting("url", choice),
        _ => throw new ClusterException($"--cloud takes simulated, openstack:NAME, an http(s) URL or none; got '{choice}'."),
    };

    private static string Setting(string name, string value) =>
        $"{Section}{name}=\"{JavaScriptEncoder.UnsafeRelaxedJsonEscaping.Encode(value)}\"";

    private static bool IsAboutCloud(string setting) => setting.StartsWith(Section, StringComparison.Ordinal);

    private static bool SelectsOpenStack(string setting) =>
        ValueOf(setting, "openstack.cloud").Length > 0 || ValueOf(setting, "openstack.auth-url").Length > 0;

    private static string ValueOf(string setting, string name) => setting.Split('=', 2, StringSplitOptions.TrimEntries) switch
    {
        [var path, var value] when string.Equals(path, Section + name, StringComparison.Ordinal) => value.Trim('"'),
        _ => "",
    };
}
