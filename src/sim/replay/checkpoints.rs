//! Checkpoints: copies of the world, from which any other moment is played again.
//!
//! Where the copies lie decides only how long a seek takes, never what it shows. People mostly step around the
//! moment that is shown, or return to the end of its branch, so the copies are up to eight times as dense there as
//! an hour away. They have a budget, in number and in bytes. Beyond it, the copy goes whose loss leaves the smallest
//! gap for its distance.
//!
//! Dropping a world with a long log takes as long as some hundred events. A seek should not wait for that, so spent
//! worlds go into a [`DropQueue`].

use litemap::LiteMap;

use super::moment::Moment;
use super::tree::{BranchId, Lineage, ROOT, Tree};
use crate::footprint::Footprint;
use crate::world::World;

/// At most this many copies of the world are kept.
pub(super) const COPIES_MAX: usize = 640;
/// All copies together take at most about this many bytes; the beginning is always kept.
pub(super) const COPIES_BYTES_MAX: u64 = 128 * 1024 * 1024;
/// The fewest events between two copies.
pub(super) const SPACING_MIN: u64 = 1_024;
/// The fewest events between two copies, per replica: a copy of a large cluster costs as much as some hundred of its events.
pub(super) const SPACING_EACH: u64 = 64;
/// In the long run a copy is made each time the past has grown by this share, one in 4,096.
pub(super) const SPACING_SHARE: u64 = 4_096;
/// Up to here a copy is near, in events: about a minute of a busy world.
const NEAR: u64 = 1 << 17;
/// Copies far away lie this much farther apart than those nearby.
const FAR_FACTOR: u64 = 8;
/// Costs are fixed-point numbers with this many bits after the point: a world has no floats.
const GAP_BITS: u32 = 23;
/// The measured size of a copy without its logs, stores and messages, in bytes.
const COPY_BYTES: u64 = 24 * 1024;
/// What each replica adds to that size.
const COPY_BYTES_EACH: u64 = 8 * 1024;

/// The world at an earlier moment, or a later one.
#[derive(Clone, Debug)]
pub(super) struct Checkpoint {
    pub(super) world: World,
    /// The branch that owns the moment.
    pub(super) branch: BranchId,
    footprint: Footprint,
}

/// All copies, by branch and moment.
#[derive(Clone, Debug)]
pub(super) struct Checkpoints {
    kept: Vec<Checkpoint>,
}

/// Worlds that are to be dropped when there is time for it.
#[derive(Clone, Debug, Default)]
pub(super) struct DropQueue {
    worlds: Vec<World>,
}

/// The queue holds at most this many worlds.
const QUEUED_MAX: usize = 16;

impl DropQueue {
    pub(super) fn put(&mut self, world: World) {
        self.worlds.push(world);
        // Seek may follow seek without a pause, and then memory matters more than time.
        if self.worlds.len() > QUEUED_MAX {
            self.worlds.swap_remove(0);
        }
    }

    /// Drops one world. Returns whether there was one.
    pub(super) fn drop_one(&mut self) -> bool {
        self.worlds.pop().is_some()
    }
}

impl Checkpoint {
    fn of(world: World, branch: BranchId) -> Self {
        let mut footprint = world.footprint();
        footprint.add(COPY_BYTES + COPY_BYTES_EACH * world.servers.len() as u64);
        Self {
            world,
            branch,
            footprint,
        }
    }

    pub(super) fn events(&self) -> u64 {
        self.world.events()
    }

    fn place(&self) -> (BranchId, u64) {
        (self.branch, self.events())
    }
}

impl Checkpoints {
    /// A world at its beginning, which is always kept.
    pub(super) fn new(beginning: World) -> Self {
        Self {
            kept: vec![Checkpoint::of(beginning, ROOT)],
        }
    }

    /// The world at its beginning.
    pub(super) fn beginning(&self) -> &World {
        &self.kept[0].world
    }

    /// The copies of a branch up to so many events.
    fn of(&self, branch: BranchId, until: u64) -> &[Checkpoint] {
        let first = self.kept.partition_point(|it| it.branch < branch);
        let end = self
            .kept
            .partition_point(|it| it.place() <= (branch, until));
        &self.kept[first..end.max(first)]
    }

    /// The last copy on a line for which `before` holds, or else the beginning. `before` must hold up to some
    /// moment and never after it.
    pub(super) fn last(&self, line: &Lineage, before: impl Fn(Moment) -> bool) -> &World {
        // An ancestor's copies count only up to the fork: its later ones show another history.
        let last = line.parts().iter().rev().find_map(|part| {
            let copies = self.of(part.branch, part.until.events);
            copies[..copies.partition_point(|it| before(Moment::of(&it.world)))].last()
        });
        last.map_or(self.beginning(), |it| &it.world)
    }

    /// The first copy on a line after so many events.
    pub(super) fn next<'a>(&'a self, line: &'a Lineage, after: u64) -> Option<&'a Checkpoint> {
        line.parts().iter().find_map(|part| {
            let copies = self.of(part.branch, part.until.events);
            copies.get(copies.partition_point(|it| it.events() <= after))
        })
    }

    /// Keeps a copy of the world, unless this moment has one. Other copies go if the budget demands it.
    pub(super) fn remember(
        &mut self,
        world: &World,
        line: &Lineage,
        tree: &Tree,
        to_drop: &mut DropQueue,
    ) {
        // A moment before a fork belongs to the ancestor, so that all its descendants can use the copy.
        let branch = line.part_at(world.events()).branch;
        let key = (branch, world.events());
        if let Err(place) = self.kept.binary_search_by_key(&key, Checkpoint::place) {
            self.kept
                .insert(place, Checkpoint::of(world.clone(), branch));
            self.thin_out(world, line, tree, to_drop);
        }
    }

    /// Forgets copies until those that are left keep the bounds.
    fn thin_out(&mut self, world: &World, line: &Lineage, tree: &Tree, to_drop: &mut DropQueue) {
        let partings = self.partings(world, line, tree);
        while self.kept.len() > 1
            && (self.kept.len() > COPIES_MAX || self.bytes_by(world, &partings) > COPIES_BYTES_MAX)
        {
            // Place 0 is the beginning, which stays: every moment must have a copy before it.
            let costs = (1..self.kept.len()).map(|place| {
                let copy = &self.kept[place];
                let (branch, parted) = (tree.get(copy.branch), partings[&copy.branch]);
                // Without this copy, a seek may have to play the whole gap between its neighbours.
                let before = &self.kept[place - 1];
                let begin = if before.branch == copy.branch {
                    before.events()
                } else {
                    branch.left_at.events
                };
                let next = self
                    .kept
                    .get(place + 1)
                    .filter(|it| it.branch == copy.branch);
                let end = next.map_or(branch.seen.events.max(copy.events()), Checkpoint::events);
                // The distance to another branch is measured through the tree: back to the fork, then forward.
                let age = if copy.events() <= parted {
                    world.events().abs_diff(copy.events())
                } else {
                    (world.events() - parted) + (copy.events() - parted)
                };
                // People who look at the past soon return to the end of the branch, so the end is near too.
                let to_end = branch.seen.events.abs_diff(copy.events());
                let age = if copy.branch == line.branch() {
                    age.min(to_end)
                } else {
                    age
                };
                (cost(end - begin, age), place)
            });
            let Some((_, place)) = costs.min() else {
                return;
            };
            to_drop.put(self.kept.remove(place).world);
        }
    }

    /// For each branch with copies, how many events it shares with the world that is shown.
    fn partings(&self, world: &World, line: &Lineage, tree: &Tree) -> Partings {
        let mut parted = Partings::new();
        for copies in self.kept.chunk_by(|one, next| one.branch == next.branch) {
            let branch = copies[0].branch;
            let shown = line.parts().iter().any(|part| part.branch == branch);
            let shared = tree.line(branch).shared_with(line).min(world.events());
            // The branches of the line that is shown never part from it, not even in its future.
            parted.insert(branch, if shown { u64::MAX } else { shared });
        }
        parted
    }

    /// Forgets the copies of a branch.
    pub(super) fn forget(&mut self, branch: BranchId, to_drop: &mut DropQueue) {
        for copy in self.kept.extract_if(.., |it| it.branch == branch) {
            to_drop.put(copy.world);
        }
    }

    /// About how many bytes the copies take, beyond what the world takes anyway.
    pub(super) fn bytes(&self, world: &World, line: &Lineage, tree: &Tree) -> u64 {
        self.bytes_by(world, &self.partings(world, line, tree))
    }

    /// Copies share most of their entries, so the sum of their sizes would count one entry hundreds of times.
    /// Each copy is charged only for what it alone keeps in memory.
    fn bytes_by(&self, world: &World, partings: &Partings) -> u64 {
        let alone: u64 = self.kept.iter().map(|it| it.footprint.alone).sum();
        let now = world.footprint();
        let held = self.kept.iter().enumerate().map(|(place, copy)| {
            if let Some(next) = self.kept.get(place + 1)
                && next.branch == copy.branch
            {
                // Only the entries that the next copy has compacted away.
                return copy.footprint.beyond(&next.footprint);
            }
            let parted = partings[&copy.branch];
            if copy.events() <= parted {
                return copy.footprint.beyond(&now) + copy.footprint.since(&now);
            }
            // The last copy of another branch pays for all that was appended since the fork.
            let own = self.of(copy.branch, copy.events());
            let common = own.partition_point(|it| it.events() <= parted);
            let earlier = &own[common.saturating_sub(1)];
            copy.footprint.since(&earlier.footprint)
        });
        alone + held.sum::<u64>()
    }

    pub(super) fn len(&self) -> usize {
        self.kept.len()
    }

    #[cfg(test)]
    pub(super) fn iter(&self) -> impl Iterator<Item = &Checkpoint> {
        self.kept.iter()
    }
}

/// Where branches part from what is shown.
type Partings = LiteMap<BranchId, u64>;

/// The cost of a gap: its length divided by its distance.
fn cost(gap: u64, age: u64) -> u64 {
    // The distance is capped, or the far past would lose all its copies and a jump there would take minutes.
    let far = age.min(NEAR * (FAR_FACTOR - 1));
    (gap.min(u64::MAX >> GAP_BITS) << GAP_BITS) / (NEAR + far)
}
