namespace ActorDist.Autoscale.Palettes;

/// <summary>Gives pbm the HTTP API's validation of launch configurations.</summary>
internal interface ILaunchReader
{
    /// <summary>The warning for a group without a launch configuration, or null if the cloud requires none.</summary>
    string? WarningIfAbsent { get; }

    /// <returns>The JSON to store, and a warning if the cloud could not check it.</returns>
    /// <exception cref="FormatException">The launch configuration is invalid.</exception>
    Task<(byte[] Launch, string? Warning)> ReadAsync(string json, string? key);
}
