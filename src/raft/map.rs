//! A map whose clones share their common entries.
//!
//! Apart from the logs, the data that grows in a world is in maps: the stores' pairs and sessions, and the
//! checkers' records of every client. Little of that changes from one copy of the world to the next. So the
//! pairs are kept sorted in small chunks. A clone copies one pointer per chunk, and changing a pair copies
//! its chunk only if a clone shares it.

use std::borrow::Borrow;
use std::sync::Arc;

use serde::{Serialize, Serializer};

/// A chunk has at most this many pairs.
const CHUNK_MAX: usize = 32;

type Chunk<K, V> = Arc<Vec<Pair<K, V>>>;

/// A key with its value.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Pair<K, V> {
    key: K,
    value: V,
}

/// The location at which a key is stored, or would be inserted.
struct Location {
    /// The index of the chunk.
    number: usize,
    /// The result of a binary search for the key in that chunk.
    place: Result<usize, usize>,
}

/// A sorted map. Cloning it copies a pointer for each of its chunks.
#[derive(Clone, Debug)]
pub struct SharedMap<K, V> {
    /// The chunks in key order. No chunk is empty.
    chunks: Vec<Chunk<K, V>>,
    len: usize,
}

impl<K, V> Default for SharedMap<K, V> {
    fn default() -> Self {
        Self {
            chunks: Vec::new(),
            len: 0,
        }
    }
}

impl<K: Eq, V: Eq> PartialEq for SharedMap<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.len == other.len && (self.chunks == other.chunks || self.iter().eq(other.iter()))
    }
}

impl<K: Eq, V: Eq> Eq for SharedMap<K, V> {}

impl<K, V> SharedMap<K, V> {
    pub fn len(&self) -> usize {
        self.len
    }

    pub fn is_empty(&self) -> bool {
        self.len == 0
    }

    /// Iterates over all pairs, in the order of their keys.
    pub fn iter(&self) -> Iter<'_, K, V> {
        self.iter_at(0, 0)
    }

    pub fn values(&self) -> impl Iterator<Item = &V> {
        self.iter().map(|(_, value)| value)
    }

    pub fn first(&self) -> Option<(&K, &V)> {
        self.iter().next()
    }

    pub fn last(&self) -> Option<(&K, &V)> {
        let Pair { key, value } = self.chunks.last()?.last()?;
        Some((key, value))
    }

    /// Iterates from index `place` of chunk `chunk` on. `place` may be just past the chunk's last pair.
    fn iter_at(&self, chunk: usize, place: usize) -> Iter<'_, K, V> {
        let mut later = self.chunks[chunk..].iter();
        let here = later.next().map_or(&[][..], |chunk| &chunk[place..]);
        Iter {
            here: here.iter(),
            later,
            left: self.len,
        }
    }
}

impl<K: Ord, V> SharedMap<K, V> {
    fn find<Q: Ord + ?Sized>(&self, key: &Q) -> Location
    where
        K: Borrow<Q>,
    {
        let after = self
            .chunks
            .partition_point(|chunk| chunk[0].key.borrow() <= key);
        let number = after.saturating_sub(1);
        let place = self.chunks.get(number).map_or(Err(0), |chunk| {
            chunk.binary_search_by(|pair| pair.key.borrow().cmp(key))
        });
        Location { number, place }
    }

    pub fn get<Q: Ord + ?Sized>(&self, key: &Q) -> Option<&V>
    where
        K: Borrow<Q>,
    {
        let Location { number, place } = self.find(key);
        Some(&self.chunks.get(number)?[place.ok()?].value)
    }

    /// Iterates over the pairs from `key` on, in key order.
    pub fn iter_from<'a, Q: Ord + ?Sized>(
        &'a self,
        key: &Q,
    ) -> impl Iterator<Item = (&'a K, &'a V)> + use<'a, K, V, Q>
    where
        K: Borrow<Q>,
    {
        let Location { number, place } = self.find(key);
        let mut pairs = self.iter_at(number, place.unwrap_or_else(|place| place));
        // Hide the iterator's length, which is correct only when starting from the first pair.
        std::iter::from_fn(move || pairs.next())
    }
}

impl<K: Ord + Clone, V: Clone> SharedMap<K, V> {
    pub fn get_mut<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<&mut V>
    where
        K: Borrow<Q>,
    {
        let Location { number, place } = self.find(key);
        let place = place.ok()?;
        Some(&mut Arc::make_mut(&mut self.chunks[number])[place].value)
    }

    /// Sets a key's value, and returns the previous value, if any.
    pub fn insert(&mut self, key: K, value: V) -> Option<V> {
        let Location { number, place } = self.find(&key);
        let Some(chunk) = self.chunks.get_mut(number) else {
            self.chunks.push(Arc::new(vec![Pair { key, value }]));
            self.len = 1;
            return None;
        };
        let chunk = Arc::make_mut(chunk);
        let place = match place {
            Ok(place) => return Some(std::mem::replace(&mut chunk[place].value, value)),
            Err(place) => place,
        };
        chunk.insert(place, Pair { key, value });
        self.len += 1;
        if chunk.len() > CHUNK_MAX {
            // When inserting at the end, split there, so that ascending keys leave full chunks.
            let at = if place == CHUNK_MAX {
                CHUNK_MAX
            } else {
                CHUNK_MAX / 2
            };
            let upper = chunk.split_off(at);
            self.chunks.insert(number + 1, Arc::new(upper));
        }
        None
    }

    pub fn remove<Q: Ord + ?Sized>(&mut self, key: &Q) -> Option<V>
    where
        K: Borrow<Q>,
    {
        let Location { number, place } = self.find(key);
        let place = place.ok()?;
        let chunk = Arc::make_mut(&mut self.chunks[number]);
        let value = chunk.remove(place).value;
        self.len -= 1;
        let left = chunk.len();
        if left == 0 {
            self.chunks.remove(number);
        } else if let Some(next) = self.chunks.get(number + 1)
            && left + next.len() <= CHUNK_MAX / 2
        {
            let next = self.chunks.remove(number + 1);
            Arc::make_mut(&mut self.chunks[number]).extend(next.iter().cloned());
        }
        Some(value)
    }

    pub fn pop_first(&mut self) -> Option<(K, V)> {
        let (key, _) = self.first()?;
        let key = key.clone();
        let value = self.remove(&key)?;
        Some((key, value))
    }
}

impl<K: Ord + Clone, V: Clone> FromIterator<(K, V)> for SharedMap<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(pairs: I) -> Self {
        let mut map = Self::default();
        for (key, value) in pairs {
            map.insert(key, value);
        }
        map
    }
}

/// Serialises as an ordinary map, like `BTreeMap`.
impl<K: Serialize, V: Serialize> Serialize for SharedMap<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.iter())
    }
}

/// An iterator over the pairs of a map, in key order.
#[derive(Clone, Debug)]
pub struct Iter<'a, K, V> {
    here: std::slice::Iter<'a, Pair<K, V>>,
    later: std::slice::Iter<'a, Chunk<K, V>>,
    /// The number of remaining pairs. It is correct only if the iteration began at the first pair.
    left: usize,
}

impl<'a, K, V> Iterator for Iter<'a, K, V> {
    type Item = (&'a K, &'a V);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            if let Some(Pair { key, value }) = self.here.next() {
                self.left -= 1;
                return Some((key, value));
            }
            self.here = self.later.next()?.iter();
        }
    }

    fn size_hint(&self) -> (usize, Option<usize>) {
        (self.left, Some(self.left))
    }
}

impl<K, V> ExactSizeIterator for Iter<'_, K, V> {}

impl<'a, K, V> IntoIterator for &'a SharedMap<K, V> {
    type Item = (&'a K, &'a V);
    type IntoIter = Iter<'a, K, V>;

    fn into_iter(self) -> Self::IntoIter {
        self.iter()
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;
    use crate::rng::Pcg32;

    /// After any sequence of changes, the map and its clones hold the same pairs as a `BTreeMap`.
    #[test]
    fn a_map_behaves_like_an_ordinary_map_after_any_changes() {
        for seed in 0..100 {
            let mut rng = Pcg32::fork(seed, "map", 0);
            let (mut map, mut model) = (SharedMap::default(), BTreeMap::new());
            let mut kept = Vec::new();
            for number in 0..2_000_u64 {
                let key = rng.between(0, 200 + seed * 20);
                match rng.below(16) {
                    0..=8 => assert_eq!(map.insert(key, number), model.insert(key, number)),
                    9..=11 => assert_eq!(map.remove(&key), model.remove(&key)),
                    12 => assert_eq!(map.pop_first(), model.pop_first()),
                    13 => {
                        let pairs: Vec<_> = map.iter_from(&key).take(40).collect();
                        assert_eq!(pairs, model.range(key..).take(40).collect::<Vec<_>>());
                    }
                    14 => {
                        if let Some(value) = map.get_mut(&key) {
                            *value += 1;
                            *model.get_mut(&key).unwrap() += 1;
                        }
                    }
                    _ => kept.push((map.clone(), model.clone())),
                }
                assert_eq!(map.get(&key), model.get(&key));
                assert_eq!(map.first(), model.first_key_value());
                assert_eq!(map.last(), model.last_key_value());
            }
            kept.push((map, model));
            for (map, model) in kept.iter().rev().take(20) {
                assert_eq!((map.len(), map.iter().len()), (model.len(), model.len()));
                assert!(map.iter().eq(model.iter()), "seed {seed}");
                assert!(
                    map.chunks
                        .iter()
                        .all(|it| (1..=CHUNK_MAX).contains(&it.len()))
                );
                let same: SharedMap<_, _> = model.iter().map(|(&key, &it)| (key, it)).collect();
                assert_eq!(*map, same);
            }
        }
    }

    #[test]
    fn a_clone_shares_the_chunks_but_those_that_were_changed() {
        let one: SharedMap<u64, u64> = (0..1_000).map(|key| (key, key)).collect();
        assert_eq!(one.chunks.len(), 1_000 / CHUNK_MAX + 1);
        let mut other = one.clone();
        other.insert(500, 7);
        let pairs = one.chunks.iter().zip(&other.chunks);
        assert_eq!(
            pairs
                .filter(|(one, other)| !Arc::ptr_eq(one, other))
                .count(),
            1
        );
        assert_eq!((one.get(&500), other.get(&500)), (Some(&500), Some(&7)));
    }

    #[test]
    fn a_map_is_serialised_like_an_ordinary_map() {
        let map: SharedMap<u16, &str> = [(2, "b"), (1, "a")].into_iter().collect();
        let model: BTreeMap<u16, &str> = [(2, "b"), (1, "a")].into_iter().collect();
        assert_eq!(
            postcard::to_vec(&map).unwrap(),
            postcard::to_vec(&model).unwrap()
        );
    }
}
