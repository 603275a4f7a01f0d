## Who belongs

belonging = Quién pertenece y cuánto pesa un puesto
belonging-seat = Un puesto es un lugar en el grupo. Lo ocupa una persona con sus carteras, otro grupo u otro contrato.
belonging-core = Votan los puestos de pleno derecho. Colaboradores y observadores también pertenecen al grupo, pero no tienen peso.
belonging-leave = Quien ocupa un puesto puede irse en cualquier momento y de inmediato; nadie tiene que aprobarlo.
weighs-equal = Cada puesto de pleno derecho pesa 1, sea de un grupo o de una persona.
weighs-by-members = El puesto de un grupo pesa tanto como puestos de pleno derecho tenga ese grupo; los demás pesan 1: de dos grupos de 50 y 4, uno pesa 50 y el otro 4.
weighs-fixed = Un puesto pesa lo que se decidió al admitirlo o cambiarlo.
weighs-by-contribution = Un puesto pesa lo que tenía comprometido al abrirse el último ciclo de la tesorería. Antes del primer ciclo, o si ningún puesto de pleno derecho comprometió nada, todos pesan igual. Las propuestas abiertas conservan los pesos con que empezaron.
weight-changes = Cuando ese grupo crece, su peso sube { $rise }; cuando mengua, baja en cuanto alguien lo pide. Las propuestas abiertas conservan los pesos con que empezaron.
rise-at-once = de inmediato
rise-later = { $time } después de que alguien lo pida
weight-cap = Ningún puesto pesa más de { $cap }.
weight-denom = Lo que cuenta es { $denom }: un ciclo en otra moneda no cambia ningún peso.
weight-pledge = Un compromiso cuenta tal como estaba antes de proponerse la apertura de su ciclo: quien después compromete más lo recupera como aportación libre, y quien compromete menos pesa menos. Un ciclo que abren por sí solos un cargo o los representantes no cambia ningún peso.
wallets-at-once = Una persona puede añadir o quitar una cartera de su puesto de inmediato; también quien le robe una.
wallets-later = Una persona puede añadir una cartera a su puesto de inmediato. Quitar otra tarda { $time }, y cualquier cartera del puesto puede impedirlo: una cartera robada no se queda con el puesto.

## Roles

roles = Cargos y equipo central
core-limit = Hay como máximo { $limit } puestos de pleno derecho.
role = Cargo { $name }: { $places ->
        [one] un titular
       *[other] { $places } titulares
    }, { $term }; { $filling }.
term-without-end = sin plazo
term-for = por { $time }
filling-decision = se nombra por decisión
filling-acclamation = un puesto de pleno derecho propone a alguien y nadie objeta en { $time }
filling-rotation = los puestos de pleno derecho se turnan
role-duties = Qué hace { $name }: { $text }
role-commitment = Cuánta dedicación pide { $name }: { $text }
role-apprentices = { $name } puede tener aprendices.
role-allowance = { $name } puede gastar { $coins } del fondo común en { $time } sin votación, dando cada vez un motivo.
role-ends = Un cargo termina con su mandato, con el puesto o cuando una decisión lo retira; su titular puede renunciar. Una vacante no paraliza nada.

## Procedures

deciding = Cómo decide el grupo
deciding-procedures = { $count ->
        [one] Hay un solo procedimiento, que lo decide todo.
       *[other] Hay { $count } procedimientos. Cada asunto se decide por el primero que lo nombra.
    }
deciding-one-by-one = No se admite una propuesta con asuntos de dos procedimientos: preséntalos por separado.
deciding-keeps-rules = Una propuesta abierta conserva las reglas con que empezó.
delegating = Un puesto puede delegar su peso en otro hasta una fecha, para todos los procedimientos o algunos, y para las consultas de grupos superiores solo si lo indica. Todos ven quién delega en quién.
delegating-own-first = El delegado lleva lo que tenía delegado al abrirse la propuesta y no lo transmite. El voto propio prevalece siempre, llegue antes o después; como puede llegar hasta el final, nada se decide antes de tiempo con votos delegados.
delegating-in-votes = Donde se pide consentimiento, cada puesto habla por sí mismo; en la votación que puede seguir a un bloqueo sí hablan los delegados.
delegating-everywhere = Los delegados hablan también donde se pide consentimiento, y quien bloquea lo hace por cada puesto que representa.
covers-everything = todo
covers-the-rest = todo lo demás
covers-above = pagos de más de { $coins }
covers-together = Los pagos de una propuesta se suman: diez pequeños cuentan como uno grande. Cualquier otra moneda cuenta desde la primera unidad.
kind-spend = pagos
kind-seats = quién pertenece
kind-links = a qué grupos pertenece, y sus cámaras
kind-amend_charter = cambios de estos estatutos
kind-propose_upstream = propuestas a un grupo superior
kind-upgrade = el código del contrato
kind-call = llamadas a otros contratos
kind-concerns = respuestas a inquietudes de una cámara
kind-veto = vetar una decisión, como cámara
kind-documents = documentos
kind-subgroups = nuevos subgrupos
kind-cycles = nuevos ciclos de la tesorería
kind-statement = declaraciones
electorate = { $who }, tal como estén al abrirse la propuesta.
electorate-core = Deciden todos los puestos de pleno derecho
electorate-groups = Solo deciden los grupos con puesto de pleno derecho
electorate-representatives = Solo deciden los representantes, con un voto cada uno
electorate-role = Solo deciden los titulares de { $role }, con un voto cada uno
proposers-core = Puede proponer cualquier puesto de pleno derecho.
proposers-standing = Puede proponer cualquier puesto con la condición de { $standing } o superior
proposers-representatives = Solo pueden proponer los representantes
proposers-role = Solo pueden proponer los titulares de { $role }
proposers-anybody = Puede proponer cualquier puesto de pleno derecho, y cualquier otra persona con una fianza de { $coins }, que se devuelve al terminar la propuesta
proposers-but-core = { $who }; cualquier puesto de pleno derecho puede proponer cambios de estos estatutos y de quién pertenece.
stage-delay = Después la decisión reposa { $time }: mientras tanto, otra decisión puede revocarla.
round-period = Se puede votar durante { $time }. { $end }
round-ends-decided = Termina antes si ningún voto pendiente puede cambiar el resultado.
round-ends-answered = Termina antes si todos han respondido.
round-revoting = Nunca termina antes, y hasta entonces cada puesto puede cambiar su voto.
round-whole = Nunca termina antes.
round-consensus = Se puede decir que sí, abstenerse, apartarse (no es para mí, pero no lo impido) o bloquear; quien bloquea dice por qué.
round-circle = Se puede consentir u objetar; quien objeta dice por qué.
stopped-block = bloquea
stopped-objection = objeta
stopper-block = la bloqueó
stopper-objection = objetó
one-block = un bloqueo
one-objection = una objeción
count-block = { $count ->
        [one] 1 bloqueo
       *[other] { $count } bloqueos
    }
count-objection = { $count ->
        [one] 1 objeción
       *[other] { $count } objeciones
    }
resolving-none = Si alguien { $stopped }, ahí termina.
resolving = Si alguien { $stopped }, hay { $time } para resolverlo. Quien la propuso puede cambiarla; entonces se consulta a todos sobre la nueva versión, y hay { $versions } como máximo. Quien { $stopper } puede retirar su objeción o darla por integrada; nadie puede hacerlo en su lugar.
resolving-lazy = Hasta que diga que sí un puesto distinto del que propone, nada se decide: { $one } sin más no se resuelve, y la propuesta termina sin cuórum.
resolving-one-left = Si después queda { $one }
resolving-more-left = Si después hay más de { $most }, o alguien sigue oponiéndose y faltan síes
fallback-drop = { $left }, la propuesta decae.
fallback-escalate = { $left }, decide otro grupo.
fallback-rule = { $left }, se consulta de nuevo a todos durante { $time } y decide el recuento. { $rule }
latest-decided = Como muy tarde se decide { $time } después de abrirse.
latest-escalated = Como muy tarde se llega a eso { $time } después de abrirse.
figures = Con { $seats ->
        [one] el único puesto
       *[other] los { $seats } puestos
    } de hoy, { $needed }.
figures-never = nada puede aprobarse
figures-consent = basta el sí de { $yes } si nadie se opone y nadie más responde
figures-yes = hace falta el sí de { $yes }
figures-between = hace falta el sí de { $yes } si el resto dice que no, y de { $alone } si nadie más vota

## Other groups

upstream = Cuando consulta un grupo superior
upstream-own-vote = Cuando este grupo forma parte de otro, vota allí como han votado aquí sus miembros, y de ninguna otra forma: nadie puede votar allí en su nombre.
upstream-no-blocks = Si el grupo superior pide consentimiento, un no es allí un bloqueo, con esta decisión como motivo.
split-as-voted = Su voto arriba se reparte como votaron sus miembros: quien aquí dice sí, no o se abstiene cuenta igual allí, y quien calla cuenta como voto no emitido.
split-too-few = Si aquí participan muy pocos, todo cuenta como no emitido.
split-not-in-consent = Si el grupo superior pide consentimiento, o el sí de cada parte, nada se reparte. Se aprueba aquí: sí. Se bloquea, o hay tantos noes como síes o más: no. Se rechaza de otro modo: abstención.
signal-threshold = Se aprueba aquí: sí arriba. Tantos noes como síes, o más: no. Todos se abstienen: abstención.
signal-consent = Se aprueba aquí: sí arriba. Se bloquea: no. Todos se abstienen o se apartan: abstención.
signal-missed-abstain = Más síes que noes, pero insuficientes: abstención.
signal-missed-no = Más síes que noes, pero insuficientes: no.
signal-quorum-not-cast = Votan muy pocos: arriba, este grupo no ha votado.
signal-quorum-abstain = Votan muy pocos: abstención.
below = Cuando otros grupos forman parte de este
below-asked = Se consulta a cada uno, y decide según sus propios estatutos. Aquí una propuesta está abierta al menos lo que pueda tardar el más lento, y { $time } más.
below-buffer = Se consulta a los grupos en la primera mitad de ese margen de { $time }; el que no haya sido consultado para entonces no vota. Cualquiera puede consultarlos y elevar sus votos.
refer-ratify = Después la decisión necesita el sí del grupo { $house }, su cámara, en { $time }: sin él, caduca.
refer-escalate = Lo que sigue bloqueado se eleva al grupo { $house }, que decide en { $time } con sus propias reglas: con su sí la propuesta sigue adelante; sin él, decae. No se le consulta sobre lo aprobado.
refer-optimistic = Después el grupo { $house }, su cámara, tiene { $time } para vetarla por decisión propia: por apartarse del propósito, incumplir un acuerdo, o por captura o mala fe. Si calla, la decisión sigue adelante.
refer-blocks = Ese plazo solo termina cuando además han pasado { $blocks } bloques: una cadena detenida no le resta nada.
houses = Cámaras
houses-guard = Los cambios de estos estatutos y del código del contrato pasan por todas las cámaras que nombran; lo que suprima, acorte o eluda una revisión necesita su sí.
houses-only-stop = Una cámara puede vetar una decisión. Aquí no puede decidir ni pagar nada.
houses-concerns = Cuando este grupo es cámara, las inquietudes de { $count } de sus puestos alargan el plazo, una sola vez.
admission = Qué pide a un grupo que quiere entrar
admission-document = Ha adoptado { $kind } con el sha-256 { $hash }.
admission-lead-time = Decide en { $time } lo que consulta un grupo superior.
admission-decides-nothing = Cualquiera puede comprobar si un grupo lo cumple. Solo una decisión lo admite o cambia su condición.

## Carrying out, trust, and the end

execution = Cuando se aprueba una propuesta
execution-window = Cualquiera puede hacer que se ejecute, una vez, en { $time }: todo o nada. Si falla, nada se ha movido y puede reintentarse hasta entonces.
execution-rescind = Hasta que se ejecute, el mismo procedimiento puede revocarla.
trust = En quién confía
trust-accounts = Su retransmisor firma con { $all }. Esa firma indica que un resultado es del propio grupo. No ocupa ningún puesto ni decide nada.
trust-code = Pueden vincularse grupos con un código distinto del suyo si ese código es { $all }.
ending = Cómo termina
ending-sunset = El grupo termina el { $at }. Desde entonces no abre ni recibe nada, y lo abierto caduca.
ending-heir = Cuando no quede nadie con voto, cualquiera puede hacer que el fondo común se pague a { $heir }.
ending-no-heir = El grupo no ha nombrado heredero. Si termina con dinero en el fondo común, nadie recibe ese dinero.
ending-heir-at-sunset = Entonces, o cuando no quede nadie con voto, cualquiera puede hacer que el fondo común se pague a { $heir }.

## What follows

follows = Qué se sigue de todo ello
follows-charter = Los cambios de estos estatutos los decide { $by }.
follows-seats = Quién pertenece lo decide { $by }.
follows-payments = Los pagos los decide { $by }.
follows-payments-by-size = Los pagos los decide { $larger }; los menores, { $smaller }.
follows-what-pays = Es un pago todo lo que saca dinero: también una donación a otro grupo y el dinero que acompaña a una llamada.
follows-both = Si hay dos puestos, ambos deben decir que sí.
follows-one-stops = Donde se pide consentimiento, un puesto puede detener una propuesta, pero ninguno puede mantenerla abierta para siempre: toda propuesta termina.
follows-lazy = En un círculo, quien calla consiente; pero nadie aprueba una propuesta solo con su propio sí.
follows-tie = Tantos síes como noes no es una decisión: un empate no aprueba.
follows-abstaining = Donde se comparan síes y noes, quien se abstiene ayuda al cuórum y deja la decisión al resto: si todos los demás se abstienen, decide un solo sí. Si se abstienen todos, nada se aprueba.
follows-like-no = Donde cuentan todos los puestos o todo el peso, abstenerse y callar equivalen a un no.
follows-too-few = Si participan muy pocos, nada se decide y puede volver a proponerse.
follows-never-alone = Por mucho que pese un puesto, no decide nada solo: también debe decir que sí la mayoría de los puestos.
follows-large-alone = Un puesto con peso suficiente decide { $names } por sí solo, digan lo que digan los demás.
follows-silence = El silencio por sí solo no mueve dinero: un pago necesita al menos un sí.
follows-anybody = Nada depende de una sola persona: cualquiera puede dar los pasos necesarios.
