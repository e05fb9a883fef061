//! Three nodes with a real file each as their disk: a write, a kill, a restart.
//!
//! ```text
//! cargo run --example three_replicas
//! ```
//!
//! This program carries messages by hand. A real driver sends them over a network, and gives each node a tick
//! every 10 ms.

use std::collections::BTreeMap;
use std::error::Error;
use std::fs::{self, File};
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

use raftarium_raft::ReplicaId;
use raftarium_raft::kv::node::{DiskWrite, NodeConfig, Outcome};
use raftarium_raft::kv::{ClientId, Command, Node, Operation};

type Result<T> = std::result::Result<T, Box<dyn Error>>;

const IDS: [ReplicaId; 3] = [ReplicaId(1), ReplicaId(2), ReplicaId(3)];

struct Cluster {
    folder: PathBuf,
    /// The nodes that are running.
    nodes: BTreeMap<ReplicaId, Node>,
    /// The sequence number of the client's last command.
    sequence: u64,
}

fn main() -> Result<()> {
    let folder = std::env::temp_dir().join(format!("three-replicas-{}", std::process::id()));
    fs::create_dir_all(&folder)?;
    let mut cluster = Cluster {
        folder,
        nodes: BTreeMap::new(),
        sequence: 0,
    };
    for id in IDS {
        cluster.start(id)?;
    }
    let leader = cluster.put("x", "1")?;
    println!("x=1 is committed; {leader} leads, and is killed");

    cluster.nodes.remove(&leader);
    let successor = cluster.put("x", "2")?;
    println!("x=2 is committed by {successor}");

    cluster.start(leader)?;
    for _ in 0..20 {
        cluster.tick()?;
    }
    assert_eq!(cluster.nodes[&leader].store().get("x"), Some("2"));
    println!("{leader} has restarted from its file, and has x=2 too");
    Ok(fs::remove_dir_all(&cluster.folder)?)
}

impl Cluster {
    /// Starts a node from its file, or as a new node if there is no file.
    fn start(&mut self, id: ReplicaId) -> Result<()> {
        let stored = match fs::read(self.folder.join(id.to_string())) {
            Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
            read => read?,
        };
        let config = NodeConfig::new("three replicas", id, IDS);
        let node = Node::start(&config, self.sequence, &stored)?;
        self.nodes.insert(id, node);
        Ok(())
    }

    /// Tries the nodes in turn until one commits the put, and returns that node. The session makes retries safe.
    fn put(&mut self, key: &str, value: &str) -> Result<ReplicaId> {
        self.sequence += 1;
        let command = Command {
            client: ClientId(1),
            session: 1,
            sequence: self.sequence,
            operation: Operation::Put {
                key: key.into(),
                value: value.into(),
            },
        };
        for id in IDS.into_iter().cycle().take(10_000) {
            let Some(node) = self.nodes.get_mut(&id) else {
                continue;
            };
            node.request(&command)?;
            if let [Outcome::Answered(_)] = self.tick()?[..] {
                return Ok(id);
            }
        }
        Err("no node has committed the put".into())
    }

    /// Gives each node a tick, and carries messages until all nodes are idle. Returns the outcomes of requests.
    fn tick(&mut self) -> Result<Vec<Outcome>> {
        self.nodes.values_mut().for_each(Node::tick);
        let mut outcomes = Vec::new();
        loop {
            let mut network = Vec::new();
            for (id, node) in &mut self.nodes {
                if let Some(write) = node.take_write() {
                    save(&self.folder, &id.to_string(), &write)?;
                    let output = node.confirm_write()?;
                    network.extend(output.messages);
                    outcomes.extend(output.replies.into_iter().map(|reply| reply.outcome));
                }
            }
            if network.is_empty() {
                return Ok(outcomes);
            }
            for message in network {
                // A message to a node that is down is lost.
                if let Some(node) = self.nodes.get_mut(&message.to) {
                    node.receive(&message.bytes)?;
                }
            }
        }
    }
}

/// Makes a write durable. A rename makes a replacement atomic.
fn save(folder: &Path, name: &str, write: &DiskWrite) -> io::Result<()> {
    let path = folder.join(name);
    if write.replaces {
        let new = path.with_extension("new");
        let mut file = File::create(&new)?;
        file.write_all(&write.bytes)?;
        file.sync_all()?;
        fs::rename(new, path)?;
        if cfg!(unix) {
            File::open(folder)?.sync_all()?;
        }
    } else if !write.bytes.is_empty() {
        let mut file = File::options().append(true).open(path)?;
        file.write_all(&write.bytes)?;
        file.sync_data()?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    #[test]
    fn it_comes_to_its_end() -> super::Result<()> {
        super::main()
    }
}
