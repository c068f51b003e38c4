namespace ActorDist.Core.Crdts.Maps;

/// <summary>The type of a map field. The numbers are used in the binary encoding.</summary>
public enum FieldType : byte
{
    /// <summary>An add-wins set.</summary>
    Set = 1,

    /// <summary>A multi-value register.</summary>
    Register = 2,

    /// <summary>An enable-wins flag.</summary>
    Flag = 3,

    /// <summary>A counter.</summary>
    Counter = 4,

    /// <summary>A map.</summary>
    Map = 5,
}
