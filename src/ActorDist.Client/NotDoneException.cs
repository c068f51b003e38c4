namespace ActorDist.Client;

/// <summary>No node completed the request within <see cref="ClientOptions.Patience"/>.</summary>
/// <param name="message">The last node's error.</param>
/// <param name="mayBeDone">Whether the request may have taken effect, or still may.</param>
public sealed class NotDoneException(string message, bool mayBeDone)
    : Exception(mayBeDone ? $"It may or may not have been done: {message}" : $"It was certainly not done: {message}")
{
    /// <summary>Whether the request may have taken effect, or still may.</summary>
    public bool MayBeDone => mayBeDone;
}
