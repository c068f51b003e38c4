using System.Diagnostics;
using k8s;
using k8s.Models;
using Xunit;

namespace ActorDist.Architecture.Tests;

/// <summary>Checks the Kubernetes manifests and the systemd unit in deploy/ without running them.</summary>
public sealed class DeploymentSpec
{
    private const double MostExposed = 2.0;
    private static readonly string Deploy = Path.GetFullPath(Path.Combine(AppContext.BaseDirectory, "../../../../deploy"));

    private static readonly Lazy<List<IKubernetesObject<V1ObjectMeta>>> Resources = new(() =>
        // Strict parsing rejects unknown fields.
        [.. Directory.GetFiles(Path.Combine(Deploy, "kubernetes")).Order(StringComparer.Ordinal)
            .SelectMany(file => KubernetesYaml.LoadAllFromString(File.ReadAllText(file), strict: true)).Cast<IKubernetesObject<V1ObjectMeta>>()]);

    [Fact]
    public void Labels_ports_and_volumes_match_across_the_manifests()
    {
        var nodes = Assert.Single(Resources.Value.OfType<V1StatefulSet>()).Spec;
        var labels = nodes.Template.Metadata.Labels;
        var ports = Assert.Single(nodes.Template.Spec.Containers).Ports.ToDictionary(port => port.Name, port => port.ContainerPort, StringComparer.Ordinal);
        foreach (var service in Resources.Value.OfType<V1Service>())
        {
            Assert.Subset(labels.ToHashSet(), service.Spec.Selector.ToHashSet());
            Assert.All(service.Spec.Ports, port => Assert.Equal(ports[port.Name], port.Port));
        }

        Assert.Subset(labels.ToHashSet(), nodes.Selector.MatchLabels.ToHashSet());
        Assert.Subset(labels.ToHashSet(), Assert.Single(Resources.Value.OfType<V1PodDisruptionBudget>()).Spec.Selector.MatchLabels.ToHashSet());
        var headless = Resources.Value.OfType<V1Service>().Single(service => string.Equals(service.Metadata.Name, nodes.ServiceName, StringComparison.Ordinal));
        Assert.Equal(("None", true), (headless.Spec.ClusterIP, headless.Spec.PublishNotReadyAddresses));

        var node = nodes.Template.Spec.Containers[0];
        Assert.All([node.StartupProbe, node.LivenessProbe, node.ReadinessProbe], probe => Assert.True(ports.ContainsKey(probe.HttpGet.Port.Value)));
        var volumes = nodes.Template.Spec.Volumes.Select(volume => volume.Name).Concat(nodes.VolumeClaimTemplates.Select(claim => claim.Metadata.Name));
        Assert.Equal(volumes.Order(StringComparer.Ordinal), node.VolumeMounts.Select(mount => mount.Name).Order(StringComparer.Ordinal));
        Assert.Contains($"--discovery dns:{headless.Metadata.Name}", string.Join(' ', node.Command), StringComparison.Ordinal);
    }

    [Fact]
    public void Pods_run_the_documented_image()
    {
        var image = Assert.Single(Resources.Value.OfType<V1StatefulSet>()).Spec.Template.Spec.Containers[0].Image;
        // Kubernetes always pulls an untagged image from a registry.
        Assert.Contains(':', image);
        Assert.Contains($"-t {image} ", File.ReadAllText(Path.Combine(Deploy, "Dockerfile")), StringComparison.Ordinal);
    }

    [Fact]
    [FullTier]
    public async Task The_systemd_unit_is_valid_and_hardened()
    {
        Assert.SkipUnless(File.Exists("/usr/bin/systemd-analyze"), "systemd-analyze is missing: apt-get install systemd");
        var unit = Path.Combine(Deploy, "actordist.service");
        // The only accepted complaint is that the program is not installed on this machine.
        Assert.All(
            (await RunAsync("verify", unit)).Split('\n', StringSplitOptions.RemoveEmptyEntries),
            line => Assert.Contains("/opt/actordist/actordist is not executable", line, StringComparison.Ordinal));
        var security = await RunAsync("security", "--offline=yes", "--no-pager", unit);
        var level = security[(security.IndexOf("actordist.service: ", StringComparison.Ordinal) + 19)..].Split(' ')[0];
        Assert.InRange(double.Parse(level, System.Globalization.CultureInfo.InvariantCulture), 0, MostExposed);
    }

    private static async Task<string> RunAsync(params string[] arguments)
    {
        using var process = Process.Start(new ProcessStartInfo("/usr/bin/systemd-analyze", arguments) { UseShellExecute = false, RedirectStandardOutput = true, RedirectStandardError = true })!;
        var (output, errors) = (process.StandardOutput.ReadToEndAsync(TestContext.Current.CancellationToken), process.StandardError.ReadToEndAsync(TestContext.Current.CancellationToken));
        await process.WaitForExitAsync(TestContext.Current.CancellationToken);
        return await output + await errors;
    }
}
