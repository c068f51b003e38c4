using System.Collections;
using System.Runtime.InteropServices;
using ActorDist.Harness.Processes;
using ActorDist.SystemTests.Machines;
using k8s.Models;

namespace ActorDist.SystemTests.Kubernetes;

/// <summary>
/// A pod's container, with the command, environment, user and mounts of its specification. In place of the image, it has the built
/// programs in a private /opt. Its /etc, /run and /var/lib are private too.
/// </summary>
internal sealed class Container(string folder, V1Pod pod, Sandbox sandbox, PodFiles files) : OwnedProcess(folder, pod.Metadata.Name)
{
    private static readonly string Dotnet = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "../../.."));

    private readonly string _folder = folder;

    public V1Container Spec { get; } = pod.Spec.Containers.Single();

    public void Start()
    {
        var variables = Variables();
        var command = Spec.Command.Concat(Spec.Args ?? []).Select(word => Expand(word, variables));
        string[] isolated = ["ip", "netns", "exec", sandbox.Namespace, "unshare", "--mount"];
        Launch("/bin/bash", ["-ec", MountScript(), Name, .. AsUser(), .. command], ports: [], isolated);
    }

    /// <summary>Runs a command as <c>kubectl exec</c> does.</summary>
    public Task<Script.Result> ExecAsync(string[] command) =>
        Script.RunAsync("/usr/bin/env", _folder, ["nsenter", "--target", $"{Running().Pid}", "--mount", "--net", .. AsUser(), .. command]);

    private static string Expand(string text, Dictionary<string, string> variables) => variables.Aggregate(
        text, (expanded, variable) => expanded.Replace($"$({variable.Key})", variable.Value, StringComparison.Ordinal));

    private static string Bind(string source, string target, bool isReadOnly)
    {
        var inside = target.Replace("/var/run/", "/run/", StringComparison.Ordinal).TrimStart('/');
        return $"mkdir -p {inside}; mount -n --bind -o {(isReadOnly ? "ro" : "rw")} '{source}' {inside}";
    }

    private string[] AsUser()
    {
        var security = pod.Spec.SecurityContext;
        return
        [
            "setpriv", "--reuid", $"{security.RunAsUser}", "--regid", $"{security.FsGroup}", "--clear-groups", "--no-new-privs",
            "--bounding-set", "-all", "env", "-i", .. Variables().Select(variable => $"{variable.Key}={variable.Value}"),
        ];
    }

    private Dictionary<string, string> Variables()
    {
        // The test scripts tune the compiler for short-lived processes.
        var variables = Environment.GetEnvironmentVariables().Cast<DictionaryEntry>()
            .Where(variable => $"{variable.Key}".StartsWith("DOTNET_T", StringComparison.Ordinal))
            .ToDictionary(variable => $"{variable.Key}", variable => $"{variable.Value}", StringComparer.Ordinal);
        variables["PATH"] = "/opt/node:/opt/pbm:/usr/bin:/bin";
        variables["DOTNET_ROOT"] = "/opt/dotnet";
        variables["HOSTNAME"] = Name;
        variables["KUBERNETES_SERVICE_HOST"] = PodNetwork.HubAddress;
        variables["KUBERNETES_SERVICE_PORT"] = $"{ControlPlane.Port}";
        foreach (var variable in Spec.Env ?? [])
        {
            variables[variable.Name] = variable.ValueFrom?.FieldRef?.FieldPath switch
            {
                null => Expand(variable.Value, variables),
                "metadata.name" => pod.Metadata.Name,
                "metadata.namespace" => pod.Metadata.NamespaceProperty,
                var other => throw new NotSupportedException($"The stand-in does not know the field {other}."),
            };
        }

        return variables;
    }

    private string MountScript()
    {
        var volumes = Spec.VolumeMounts.Select(mount => Bind(files.Volumes[mount.Name], mount.MountPath, mount.ReadOnlyProperty == true));
        return $"""
            umask 022
            mkdir -p '{_folder}/root'
            cd '{_folder}/root'
            mkdir -p etc run var/lib
            cp /etc/ld.so.cache etc
            echo 'hosts: files' >etc/nsswitch.conf
            echo 'multi on' >etc/host.conf
            echo 'app:x:1654:1654::/home/app:' >etc/passwd
            touch etc/hosts
            mount -n --bind '{files.Hosts}' etc/hosts
            {Bind(Path.GetDirectoryName(files.Executable)!, "/opt/node", isReadOnly: true)}
            {Bind(Path.GetDirectoryName(Machine.Pbm)!, "/opt/pbm", isReadOnly: true)}
            {Bind(Dotnet, "/opt/dotnet", isReadOnly: true)}
            {string.Join('\n', volumes)}
            for folder in opt run var/lib etc; do mount -n --rbind $folder /$folder; done
            cd /
            exec "$@"
            """;
    }
}

/// <param name="Executable">The node's executable.</param>
/// <param name="Hosts">The file that the container sees as /etc/hosts.</param>
/// <param name="Volumes">The folder of each volume, by the volume's name.</param>
internal sealed record PodFiles(string Executable, string Hosts, IReadOnlyDictionary<string, string> Volumes);
