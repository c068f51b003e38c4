namespace ActorDist.Core.Recipes;

/// <summary>What a recipe answered to a command.</summary>
public enum RecipeStatus : byte
{
    /// <summary>The command succeeded or the grant was made.</summary>
    Ok,

    /// <summary>The caller is queued or waiting for other members. Watch the state to see when the wait ends.</summary>
    Waiting,

    /// <summary>The same contender holds it already, under the token in the reply.</summary>
    AlreadyHeld,

    /// <summary>The resource is unavailable and the command did not ask to wait.</summary>
    Busy,

    /// <summary>The contender or session holds nothing and waits for nothing here.</summary>
    NotHeld,

    /// <summary>The recipe, item or session does not exist.</summary>
    NotFound,

    /// <summary>The queue is empty.</summary>
    Empty,

    /// <summary>It is in use with other parameters: another limit, count, set of items or number of permits.</summary>
    Mismatch,

    /// <summary>The name belongs to another session.</summary>
    Duplicate,

    /// <summary>A limit is reached; nothing was changed.</summary>
    Full,

    /// <summary>The given token, epoch or renewal is not the current one.</summary>
    Stale,

    /// <summary>The session has ended.</summary>
    Expired,

    /// <summary>The sum does not fit into 64 bits.</summary>
    Overflow,
}
