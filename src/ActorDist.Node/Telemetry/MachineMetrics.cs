using System.Diagnostics.Metrics;
using System.Runtime.InteropServices;

namespace ActorDist.Node.Telemetry;

/// <summary>Disk usage and build version metrics.</summary>
internal sealed class MachineMetrics : IDisposable
{
    private readonly Meter _meter = new("ActorDist.Machine");

    /// <summary>Creates the instruments.</summary>
    /// <param name="version">The product's version.</param>
    /// <param name="data">The data directory.</param>
    public MachineMetrics(string version, string data)
    {
        KeyValuePair<string, object?>[] build = [new("actordist.version", version), new("actordist.runtime", RuntimeInformation.FrameworkDescription)];
        _meter.CreateObservableGauge(
            "actordist.build.info",
            () => new Measurement<int>(1, build),
            description: "Always 1, labelled with the product and runtime versions");
        _meter.CreateObservableUpDownCounter(
            "actordist.disk.used", () => Used(new DirectoryInfo(data)), "By", "Size of the node's data directory");
        _meter.CreateObservableUpDownCounter(
            "actordist.disk.free", () => new DriveInfo(data).AvailableFreeSpace, "By", "Free space on the disk of the data directory");
        _meter.CreateObservableUpDownCounter("actordist.disk.size", () => new DriveInfo(data).TotalSize, "By", "Size of the disk of the data directory");
    }

    /// <inheritdoc />
    public void Dispose() => _meter.Dispose();

    private static long Used(DirectoryInfo folder) => folder
        .EnumerateFiles("*", new EnumerationOptions { RecurseSubdirectories = true, AttributesToSkip = FileAttributes.ReparsePoint })
        .Sum(file =>
        {
            try
            {
                return file.Length;
            }
            catch (FileNotFoundException)
            {
                // The storage engine deleted the file after it was listed.
                return 0;
            }
        });
}
