namespace ActorDist.Core.Recipes.Gathering;

/// <summary>A member of a group or a double barrier.</summary>
/// <param name="Session">The member's session. The member is removed when it ends.</param>
/// <param name="Name">A unique name.</param>
/// <param name="Token">The register's version when the member joined.</param>
/// <param name="Data">Application data supplied by the member.</param>
internal sealed record Attendee(string Session, string Name, long Token, ReadOnlyMemory<byte> Data);
