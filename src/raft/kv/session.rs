//! Client sessions, which keep a retried command from being applied twice.

use serde::{Deserialize, Serialize};

use super::command::{Answer, ClientId, Command};
use super::fingerprint;
use crate::map::SharedMap;

/// The state of every client that has ever opened a session, or tried to.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Sessions {
    clients: SharedMap<ClientId, Client>,
    /// The open sessions, least recently used first.
    by_use: SharedMap<LastUse, ()>,
    fingerprint: u64,
    /// The total [weight](Answer::weight) of the kept answers.
    answer_bytes: u64,
}

/// The last use of a client's open session. Uses are ordered by their log time, and then by their client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct LastUse {
    used_us: u64,
    client: ClientId,
}

/// A client's open session, which the store uses to recognise commands that it has already applied.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct OpenSession<'s> {
    /// The client that owns the session.
    pub client: ClientId,
    /// The session's number among the sessions of its client.
    pub number: u32,
    /// The sequence number of the session's last command.
    pub sequence: u64,
    /// The original answer to the session's last command.
    pub answer: &'s Answer,
    /// The log time at which the session's last command was applied, in microseconds.
    pub used_us: u64,
}

/// The store's state for one client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Client {
    /// The number of the client's newest session. It is kept after the session expires, to recognise late
    /// copies of commands.
    number: u32,
    /// The newest session, unless it has expired or could not be opened.
    open: Option<Session>,
}

/// The state of an open session.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(super) struct Session {
    /// The number of the session's last command.
    pub(super) sequence: u64,
    /// The original answer to the last command.
    pub(super) answer: Answer,
    /// The log time at which the last command was applied.
    pub(super) used_us: u64,
}

impl Sessions {
    /// Rebuilds the sessions of these clients. Returns `None` if more than `sessions_max` are open, or if one
    /// should have expired or was used after `log_time_us`.
    pub(super) fn new(
        clients: Vec<(ClientId, Client)>,
        log_time_us: u64,
        expiry_us: u64,
        sessions_max: u32,
    ) -> Option<Self> {
        let by_use = clients
            .iter()
            .filter_map(|(client, known)| Some((known.open.as_ref()?.last_use(*client), ())))
            .collect();
        let fingerprint = clients.iter().fold(0, |all, &(client, ref known)| {
            all ^ known.fingerprint(client)
        });
        let mut sessions = Self {
            answer_bytes: clients.iter().map(|(_, known)| known.answer_bytes()).sum(),
            clients: clients.into_iter().collect(),
            by_use,
            fingerprint,
        };
        if sessions.number_open() > sessions_max
            || sessions
                .by_use
                .last()
                .is_some_and(|(latest, ())| latest.used_us > log_time_us)
            || sessions.expire(log_time_us, expiry_us) > 0
        {
            return None;
        }
        Some(sessions)
    }

    pub(super) fn clients(&self) -> &SharedMap<ClientId, Client> {
        &self.clients
    }

    /// Returns a hash of the state of all clients.
    pub(super) fn fingerprint(&self) -> u64 {
        self.fingerprint
    }

    pub(super) fn answer_bytes(&self) -> u64 {
        self.answer_bytes
    }

    /// True if the command's numbers are higher than any that its client has used.
    pub(super) fn is_new(&self, command: &Command) -> bool {
        self.clients.get(&command.client).is_none_or(|known| {
            let sequence = known.open.as_ref().map_or(u64::MAX, |open| open.sequence);
            (command.session, command.sequence) > (known.number, sequence)
        })
    }

    /// Returns the lowest session number above those that the client has used, if there is one.
    pub(super) fn next_number(&self, client: ClientId) -> Option<u32> {
        let known = self.clients.get(&client);
        known.map_or(0, |known| known.number).checked_add(1)
    }

    /// Iterates over the open sessions, in the order of the clients' ids.
    pub(super) fn open(&self) -> impl Iterator<Item = OpenSession<'_>> {
        self.clients.iter().filter_map(|(&client, known)| {
            let open = known.open.as_ref()?;
            Some(OpenSession {
                client,
                number: known.number,
                sequence: open.sequence,
                answer: &open.answer,
                used_us: open.used_us,
            })
        })
    }

    pub(super) fn number_open(&self) -> u32 {
        u32::try_from(self.by_use.len()).expect("a client has one session at most")
    }

    /// Ends the sessions that have been idle for more than `expiry_us`, and returns their count. With zero,
    /// no session expires. The session numbers are kept.
    pub(super) fn expire(&mut self, log_time_us: u64, expiry_us: u64) -> usize {
        if expiry_us == 0 {
            return 0;
        }
        let mut expired = 0;
        while let Some((&LastUse { used_us, client }, ())) = self.by_use.first()
            && log_time_us.saturating_sub(used_us) > expiry_us
        {
            self.by_use.pop_first();
            if let Some(known) = self.clients.get_mut(&client) {
                self.fingerprint ^= known.fingerprint(client);
                self.answer_bytes -= known.answer_bytes();
                known.open = None;
                self.fingerprint ^= known.fingerprint(client);
            }
            expired += 1;
        }
        expired
    }

    /// Decides whether a command should be applied now. If the command would open a session and there is no
    /// room, this also uses up that session's number.
    ///
    /// # Errors
    /// If the command should not be applied, returns the answer to give instead. For a retry of the session's
    /// last command, that is the original answer.
    pub(super) fn admit(&mut self, command: &Command, sessions_max: u32) -> Result<(), Answer> {
        let (client, session, sequence) = (command.client, command.session, command.sequence);
        let room = self.number_open() < sessions_max;
        let known = self.clients.get(&client);
        if let Some(known) = known
            && session <= known.number
        {
            return match &known.open {
                Some(open) if session == known.number => open.admit(sequence),
                _ => Err(Answer::Expired),
            };
        }
        // A client's new session replaces its old one, and so needs no extra room.
        let replaces = known.is_some_and(|known| known.open.is_some());
        if replaces || room {
            return Ok(());
        }
        // There is no room for the session, so the client is told that the command was not applied. Use up
        // the session number, so that a copy of the command is not applied later when there is room.
        let refused = Client {
            number: session,
            open: None,
        };
        self.insert(client, refused);
        Err(Answer::TooManySessions)
    }

    /// Stores the answer to an applied command. It replaces the previous answer, which a client that has
    /// moved on no longer needs.
    pub(super) fn keep(&mut self, command: &Command, answer: Answer, log_time_us: u64) {
        let (client, session, sequence) = (command.client, command.session, command.sequence);
        let open = Session {
            sequence,
            answer,
            used_us: log_time_us,
        };
        let last_use = open.last_use(client);
        let now = Client {
            number: session,
            open: Some(open),
        };
        let before = self.insert(client, now);
        if let Some(before) = before.and_then(|before| before.open) {
            self.by_use.remove(&before.last_use(client));
        }
        self.by_use.insert(last_use, ());
    }

    fn insert(&mut self, client: ClientId, now: Client) -> Option<Client> {
        self.fingerprint ^= now.fingerprint(client);
        self.answer_bytes += now.answer_bytes();
        let before = self.clients.insert(client, now);
        if let Some(before) = &before {
            self.answer_bytes -= before.answer_bytes();
            self.fingerprint ^= before.fingerprint(client);
        }
        before
    }
}

impl Client {
    /// Returns the [weight](Answer::weight) of the answer that the client's session keeps.
    pub(super) fn answer_bytes(&self) -> u64 {
        self.open.as_ref().map_or(0, |open| open.answer.weight()) as u64
    }

    fn fingerprint(&self, client: ClientId) -> u64 {
        fingerprint::of_client(client, self.number, self.open.as_ref())
    }
}

impl Session {
    fn last_use(&self, client: ClientId) -> LastUse {
        LastUse {
            used_us: self.used_us,
            client,
        }
    }

    fn admit(&self, sequence: u64) -> Result<(), Answer> {
        if sequence > self.sequence {
            return Ok(());
        }
        if sequence < self.sequence {
            return Err(Answer::Forgotten);
        }
        Err(self.answer.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::super::testing::{at, get, put, value};
    use super::super::{Answer, Store, StoreBounds};

    /// Returns a store with room for two sessions, which expire after 100 µs.
    fn store() -> Store {
        Store::new(StoreBounds {
            session_expiry_us: 100,
            sessions_max: 2,
            ..StoreBounds::default()
        })
    }

    #[test]
    fn a_session_expires_when_it_has_been_idle_for_longer_than_it_may() {
        let mut store = store();
        let first = at(1_000, 1, 1, 1, put("x", "1"));
        store.apply(&first);
        // After exactly 100 µs the session is still open.
        store.apply(&at(1_100, 2, 1, 1, get("x")));
        assert_eq!(store.sessions(), 2);
        assert_eq!(store.apply(&first), Answer::Written);
        store.apply(&at(1_101, 2, 1, 2, get("x")));
        assert_eq!(store.sessions(), 1);
        assert_eq!(store.apply(&first), Answer::Expired);
        let next = at(1_101, 1, 1, 2, put("x", "2"));
        assert_eq!(store.apply(&next), Answer::Expired);
        assert_eq!(store.get("x"), Some("1"));
    }

    /// Repeating an answer does not count as using the session; only applying a command does.
    #[test]
    fn a_retry_does_not_keep_a_session_open() {
        let mut store = store();
        let first = at(0, 1, 1, 1, put("x", "1"));
        store.apply(&first);
        let mut retry = first;
        retry.at_us = 90;
        assert_eq!(store.apply(&retry), Answer::Written);
        retry.at_us = 101;
        assert_eq!(store.apply(&retry), Answer::Expired);
    }

    #[test]
    fn a_client_continues_in_a_new_session() {
        let mut store = store();
        store.apply(&at(0, 1, 1, 1, put("x", "1")));
        store.apply(&at(200, 2, 1, 1, get("x")));
        let renewed = at(200, 1, 2, 2, put("x", "2"));
        assert_eq!(store.apply(&renewed), Answer::Written);
        assert_eq!(store.apply(&renewed), Answer::Written);
        // A late command of the previous session is recognised by its session number.
        let late = at(200, 1, 1, 1, put("x", "1"));
        assert_eq!(store.apply(&late), Answer::Expired);
        assert_eq!(store.get("x"), Some("2"));
    }

    #[test]
    fn a_higher_session_closes_the_one_before() {
        let mut store = store();
        store.apply(&at(0, 1, 1, 7, put("x", "1")));
        store.apply(&at(0, 1, 3, 1, put("x", "2")));
        assert_eq!(store.sessions(), 1);
        assert_eq!(store.apply(&at(0, 1, 1, 8, put("x", "3"))), Answer::Expired);
        assert_eq!(store.apply(&at(0, 1, 2, 9, put("x", "3"))), Answer::Expired);
        assert_eq!(store.get("x"), Some("2"));
    }

    #[test]
    fn an_open_session_reports_its_last_command() {
        let mut store = store();
        store.apply(&at(10, 2, 1, 1, put("x", "1")));
        store.apply(&at(20, 2, 1, 2, get("x")));
        store.apply(&at(30, 1, 3, 7, put("x", "2")));
        let open: Vec<_> = store.open_sessions().collect();
        let fields =
            |it: &super::OpenSession<'_>| (it.client.0, it.number, it.sequence, it.used_us);
        assert_eq!(
            open.iter().map(fields).collect::<Vec<_>>(),
            [(1, 3, 7, 30), (2, 1, 2, 20)]
        );
        assert_eq!(*open[1].answer, value(Some("1")));
        store.apply(&at(125, 1, 3, 8, get("x")));
        assert_eq!(store.open_sessions().count(), 1, "the other has expired");
    }

    #[test]
    fn the_number_of_sessions_is_limited() {
        let mut store = store();
        store.apply(&at(0, 1, 1, 1, get("x")));
        store.apply(&at(0, 2, 1, 1, get("x")));
        let third = at(0, 3, 1, 1, put("x", "3"));
        assert_eq!(store.apply(&third), Answer::TooManySessions);
        // A session that replaces another of the same client needs no extra room.
        assert_eq!(store.apply(&at(0, 2, 2, 2, get("x"))), value(None));
        assert_eq!(store.sessions(), 2);
        store.apply(&at(101, 2, 2, 3, get("x")));
        assert_eq!(store.sessions(), 0, "this session too had expired");
    }

    /// A command that was refused for lack of a session must not be applied later, because the client may
    /// have treated the refusal as final.
    #[test]
    fn a_command_refused_for_lack_of_room_is_not_applied_later() {
        let mut store = store();
        store.apply(&at(0, 1, 1, 1, get("x")));
        store.apply(&at(0, 2, 1, 1, get("x")));
        let refused = at(0, 3, 1, 1, put("x", "3"));
        assert_eq!(store.apply(&refused), Answer::TooManySessions);
        let late = at(500, 3, 1, 1, put("x", "3"));
        assert_eq!(store.apply(&late), Answer::Expired);
        assert_eq!(store.get("x"), None);
        let again = at(500, 3, 2, 2, put("x", "4"));
        assert_eq!(store.apply(&again), Answer::Written);
    }

    /// A new leader whose clock is behind does not turn log time back.
    #[test]
    fn log_time_never_goes_back() {
        let mut store = store();
        store.apply(&at(1_000, 1, 1, 1, get("x")));
        store.apply(&at(10, 2, 1, 1, get("x")));
        assert_eq!(store.log_time_us(), 1_000);
        store.apply(&at(1_100, 1, 1, 2, get("x")));
        // Client 2's command counts as one of log time 1,000, not of 10.
        assert_eq!(store.sessions(), 2);
    }

    #[test]
    fn without_a_bound_no_session_ever_expires() {
        let mut store = Store::new(StoreBounds::default());
        store.apply(&at(0, 1, 1, 1, get("x")));
        store.apply(&at(u64::MAX, 2, 1, 1, get("x")));
        assert_eq!(store.sessions(), 2);
    }
}
