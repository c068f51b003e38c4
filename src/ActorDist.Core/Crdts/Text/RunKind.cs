namespace ActorDist.Core.Crdts.Text;

/// <summary>The bit layout of an encoded run's header byte. The upper bits differ between insertions and deletions.</summary>
internal static class RunKind
{
    /// <summary>The run is a deletion.</summary>
    public const int Delete = 1;

    /// <summary>The run has the same origin as the previous one.</summary>
    public const int SameAgent = 2;

    /// <summary>The run's length is 1. Otherwise it is stored in the length column.</summary>
    public const int Single = 4;

    /// <summary>The deletion runs backward.</summary>
    public const int Backward = 8;

    /// <summary>The offset of the two-bit reference to the left origin or the first deleted character.</summary>
    public const int LeftShift = 4;

    /// <summary>The offset of the two-bit reference to the right origin.</summary>
    public const int RightShift = 6;

    /// <summary>A reference: the edge of the text.</summary>
    public const int Edge = 0;

    /// <summary>A left reference to the position predicted from the previous run.</summary>
    public const int Expected = 1;

    /// <summary>A left reference stored as an offset from the predicted position, in the same origin.</summary>
    public const int Near = 2;

    /// <summary>A right reference: the character numbered after the left origin.</summary>
    public const int FollowsLeft = 1;

    /// <summary>A right reference: the right origin of the left origin, which is in the same batch.</summary>
    public const int SharedWithLeft = 2;

    /// <summary>A reference stored as an origin and an offset from the predicted position.</summary>
    public const int Far = 3;

    /// <summary>Predicts the next run's position: after the inserted text, or before the deleted text.</summary>
    public static CharId ExpectedAfter(in TextRun run) =>
        run.IsDelete ? run.Left with { Seq = Math.Max(run.Left.Seq - 1, 0) } : run.Last;
}
