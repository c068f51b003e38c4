namespace ActorDist.Cluster.Transactions;

/// <summary>How a condition compares a register's value or version with its operand. The numbers are part of stored fingerprints.</summary>
public enum ComparisonOperator
{
    /// <summary>The same bytes or version.</summary>
    Equal = 0,

    /// <summary>The opposite of <see cref="Equal"/>. An absent register differs from every value.</summary>
    NotEqual = 1,

    /// <summary>Less than the operand.</summary>
    Less = 2,

    /// <summary>At most the operand.</summary>
    LessOrEqual = 3,

    /// <summary>Greater than the operand.</summary>
    Greater = 4,

    /// <summary>At least the operand.</summary>
    GreaterOrEqual = 5,
}
