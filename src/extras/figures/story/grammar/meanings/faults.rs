//! Makes the statements for a story's crashes, cut links and faulty disks.
//!
//! Each function gets the names and numbers that the parser has `found` in a line such as the one in its comment.
//! In `cut A B - C`, `first_group()` is A and B, and `second_group()` is C. A group that the line omits means all.

use crate::story::grammar::matches::Matches;
use crate::story::grammar::{DataLoss, Links, Loss, Statement};

/// `A crashes`
pub(in crate::story) fn crash(found: &Matches) -> Statement {
    Statement::Crash(found.first_group())
}

/// `A restarts`
pub(in crate::story) fn restart(found: &Matches) -> Statement {
    Statement::Restart(found.first_group())
}

/// `A reboots`
pub(in crate::story) fn reboot(found: &Matches) -> Statement {
    Statement::Reboot(found.first_group())
}

/// `cut A - B`, or `isolate A`
pub(in crate::story) fn cut_both_ways(found: &Matches) -> Statement {
    Statement::Links(Links {
        from: found.first_group(),
        to: found.second_group(),
        both_ways: true,
        cuts: true,
    })
}

/// `cut A -> B`
pub(in crate::story) fn cut_one_way(found: &Matches) -> Statement {
    Statement::Links(Links {
        from: found.first_group(),
        to: found.second_group(),
        both_ways: false,
        cuts: true,
    })
}

/// `heal A - B`
pub(in crate::story) fn heal_both_ways(found: &Matches) -> Statement {
    Statement::Links(Links {
        from: found.first_group(),
        to: found.second_group(),
        both_ways: true,
        cuts: false,
    })
}

/// `heal A -> B`
pub(in crate::story) fn heal_one_way(found: &Matches) -> Statement {
    Statement::Links(Links {
        from: found.first_group(),
        to: found.second_group(),
        both_ways: false,
        cuts: false,
    })
}

/// `A loses its disk`
pub(in crate::story) fn wipe(found: &Matches) -> Statement {
    Statement::Lose(data_loss(found, Loss::Everything))
}

/// `A restarts with an empty disk`
pub(in crate::story) fn wipe_and_restart(found: &Matches) -> Statement {
    Statement::Lose(DataLoss {
        restarts: true,
        ..data_loss(found, Loss::Everything)
    })
}

/// `A loses its vote`
pub(in crate::story) fn lose_vote(found: &Matches) -> Statement {
    Statement::Lose(data_loss(found, Loss::Vote))
}

/// `A loses 2 entries`
pub(in crate::story) fn lose_entries(found: &Matches) -> Statement {
    Statement::Lose(data_loss(found, Loss::Entries(found.numbers[0])))
}

fn data_loss(found: &Matches, loss: Loss) -> DataLoss {
    DataLoss {
        replicas: found.first_group(),
        loss,
        restarts: false,
    }
}
