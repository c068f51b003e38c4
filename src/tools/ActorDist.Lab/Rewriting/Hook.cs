namespace ActorDist.Lab.Rewriting;

/// <summary>
/// The calls that the rewritten Akka makes. Each is a static field of <see cref="HookClass"/> with the type
/// <c>Func&lt;object, object, object&gt;</c>. While a field is null, the call returns its first argument, and Akka behaves as before.
/// </summary>
internal enum Hook
{
    /// <summary>Takes an actor system's config and setup, and returns the config to use.</summary>
    Configure,

    /// <summary>Takes a new actor cell, and returns its tag.</summary>
    TagCell,

    /// <summary>Returns the tag of a new timer or journal reply: the current cause.</summary>
    TagCause,

    /// <summary>Returns the tag of a message to another node.</summary>
    TagSend,

    /// <summary>Begins the scope of a send. Takes the receiver and the message.</summary>
    Tell,

    /// <summary>Begins the scope in which a cell handles a message. Takes the envelope's content and the cell.</summary>
    Handle,

    /// <summary>Begins the scope in which a cell creates its actor.</summary>
    Create,

    /// <summary>Begins a scope under the cause in a tag or in an envelope's content, or under none.</summary>
    Resume,

    /// <summary>Ends a scope. Takes the result of the hook that began it.</summary>
    Leave,

    /// <summary>Takes a message, and returns the content of its envelope.</summary>
    Pack,

    /// <summary>Takes the content of an envelope, and returns the message.</summary>
    Unpack,

    /// <summary>The same, and makes the content's cause current.</summary>
    UnpackAndResume,

    /// <summary>Takes the list of a sharding buffer that has a new last entry.</summary>
    Buffer,

    /// <summary>Takes the enumerator and the list of a sharding buffer, and returns the enumerator to use.</summary>
    Replay,

    /// <summary>Takes an outgoing frame and the tag of its message, and returns the frame to send.</summary>
    Depart,

    /// <summary>Takes an incoming frame.</summary>
    Arrive,

    /// <summary>An actor has no handler for its message.</summary>
    Unhandled,

    /// <summary>Takes the exception of an actor.</summary>
    Fail,

    /// <summary>Takes a cell whose actor restarts.</summary>
    Restart,
}

/// <summary>The names that the rewriter adds to Akka.</summary>
internal static class HookClass
{
    /// <summary>Raise the number if a hook changes. A node keeps its build, which an older lab may have rewritten.</summary>
    public const string Name = "ActorDistHooks1";

    public const string TagField = "ActorDistTag";
}
