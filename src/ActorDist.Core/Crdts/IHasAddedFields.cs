using ActorDist.Core.StateMachines.Encoding;

namespace ActorDist.Core.Crdts;

/// <summary>A CRDT whose <see cref="CrdtEncoding"/> can end with <see cref="AddedFields"/>.</summary>
internal interface IHasAddedFields<out TSelf>
{
    AddedFields Added { get; }

    /// <summary>Completes a state that was read from the original fields.</summary>
    /// <exception cref="FormatException">A field is malformed, or unknown and so impossible to merge.</exception>
    TSelf With(AddedFields fields);
}
