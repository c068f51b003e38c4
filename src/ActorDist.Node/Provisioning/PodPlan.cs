using System.Text.RegularExpressions;
using ActorDist.Node.Configuration;

namespace ActorDist.Node.Provisioning;

/// <summary>
/// The settings that all pods of deploy/kubernetes/actordist.yaml share. The manifest gives each pod its name and host, so a pod that is
/// added later needs nothing of its own.
/// </summary>
internal sealed partial record PodPlan(string Namespace)
{
    /// <summary>The folder that becomes the secret. A node cannot have this name.</summary>
    public const string FolderName = "pods.secret";

    private const string App = "actordist";
    private const string Clients = "actordist-http";
    private const int InitialPods = 3;
    private const string PublicHost = "akka.remote.dot-netty.tcp.public-hostname";

    /// <summary>The headless service's name, as pods of any namespace resolve it.</summary>
    public string Service => $"{App}.{Namespace}.svc";

    /// <summary>The pods that bootstrap a new cluster.</summary>
    public IReadOnlyList<PlannedNode> Initial =>
        [.. Enumerable.Range(0, InitialPods).Select(ordinal => new PlannedNode($"{App}-{ordinal}", $"{App}-{ordinal}.{Service}"))];

    /// <summary>The certificate's names: every pod, and the service for clients.</summary>
    public IReadOnlyList<string> Hosts =>
    [
        $"*.{Service}", $"*.{Service}.cluster.local",
        Clients, $"{Clients}.{Namespace}", $"{Clients}.{Namespace}.svc", $"{Clients}.{Namespace}.svc.cluster.local",
    ];

    /// <exception cref="SettingException">Kubernetes allows no such namespace.</exception>
    public static PodPlan In(string space) => NamespaceForm().IsMatch(space)
        ? new PodPlan(space)
        : throw new SettingException($"--kubernetes takes a namespace, such as default; got '{space}'.");

    /// <summary>Reads the plan that a settings file was made from.</summary>
    /// <exception cref="SettingException">The file no longer names the service.</exception>
    public static PodPlan Read(string file) => HoconLayers.ReadFile(file).GetString(PublicHost, "").Split('.') is [App, var space, "svc"]
        ? In(space)
        : throw new SettingException($"{file} must set {PublicHost} to {App}.NAMESPACE.svc.");

    /// <summary>The settings file, based on that of an existing node if there is one.</summary>
    public string Settings(string? existing, string? bind)
    {
        var plan = new ClusterPlan(Initial, Seeds: [], "/var/lib/actordist") { Bind = bind };
        var first = Initial[0];
        var text = existing is null ? SettingsText.Of(first, plan) : SettingsText.Inherited(existing, first, plan);

        // All pods read one token file, so an added pod has no copy that could be outdated.
        return text
            .Replace($"# The settings of {first.Name},", "# The settings of every pod,", StringComparison.Ordinal)
            .With("actordist.node.name", HoconLayers.Quote("set by the manifest"))
            .With("actordist.node.verify-tokens", "off")
            .With(PublicHost, HoconLayers.Quote(Service));
    }

    [GeneratedRegex(@"\A[a-z0-9](?:[a-z0-9-]{0,61}[a-z0-9])?\z", RegexOptions.CultureInvariant, matchTimeoutMilliseconds: 1000)]
    private static partial Regex NamespaceForm();
}
