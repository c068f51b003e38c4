namespace ActorDist.Harness.Applications;

/// <summary>The group in <c>actordist.json</c> that a build belongs to. The build has the group's arguments and variables.</summary>
/// <param name="Name">Its name in the file.</param>
/// <param name="File">The file's path, relative to the folder of the group's project.</param>
/// <param name="Layout">The names and counts of all groups in the file, which decide the numbers of its nodes.</param>
/// <param name="IsMember">Whether its nodes join the Akka cluster.</param>
/// <param name="Roles">Null keeps the application's own roles.</param>
internal sealed record AppGroup(string Name, string File, string Layout, bool IsMember, IReadOnlyList<string>? Roles)
{
    /// <summary>Whether the lab's requests go to its nodes.</summary>
    public bool GetsTraffic { get; init; } = true;
}
